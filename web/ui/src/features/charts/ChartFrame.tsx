import type { ReactNode, Ref } from 'react';
import type { ChartPlan } from './plan.ts';

interface ChartFrameProps {
  plan: Pick<ChartPlan, 'notices' | 'notes'> | null;
  children: ReactNode;
  ref?: Ref<HTMLDivElement>;
}

/** A chart with its notices and notes below it. Fills its container. */
export function ChartFrame({ plan, children, ref }: ChartFrameProps) {
  const { notices = [], notes = [] } = plan ?? {};
  return (
    <div ref={ref} className="chart-frame">
      <div className="chart-area">{children}</div>
      {notices.length > 0 && (
        <p className="chart-notices" role="note">
          {notices.join(' ')}
        </p>
      )}
      {notes.length > 0 && <p className="chart-notes">{notes.join(' ')}</p>}
    </div>
  );
}
