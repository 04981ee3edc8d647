import type { ReactNode, Ref } from 'react';

interface ChartFrameProps {
  notices: string[];
  children: ReactNode;
  ref?: Ref<HTMLDivElement>;
}

/** A chart with its notices below it. Fills its container. */
export function ChartFrame({ notices, children, ref }: ChartFrameProps) {
  return (
    <div ref={ref} className="chart-frame">
      <div className="chart-area">{children}</div>
      {notices.length > 0 && (
        <p className="chart-notices" role="note">
          {notices.join(' ')}
        </p>
      )}
    </div>
  );
}
