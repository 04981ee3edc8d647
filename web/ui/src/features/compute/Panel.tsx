import type { ReactNode } from 'react';

interface PanelProps {
  title: string;
  subtitle?: string | undefined;
  action?: ReactNode;
  children: ReactNode;
}

/** A card with a title, whose table scrolls sideways on a narrow screen. */
export function Panel({ title, subtitle, action, children }: PanelProps) {
  return (
    <div className="card">
      <div className="card-head">
        <h2>{title}</h2>
        {subtitle && <span className="sub">{subtitle}</span>}
        <span className="grow" />
        {action}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <section className="scroll" aria-label={title} tabIndex={0}>
        {children}
      </section>
    </div>
  );
}

/** Stands for a value that is not measured, and gives the reason in a tooltip. */
export function Unmeasured({ reason }: { reason: string }) {
  return (
    <span className="mut" title={reason}>
      –
    </span>
  );
}
