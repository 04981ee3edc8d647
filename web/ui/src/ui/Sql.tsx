import { highlightSql } from './sql.ts';

/** Read-only SQL with syntax highlighting. */
export function Sql({ text, label }: { text: string; label: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="code scroll" tabIndex={0} aria-label={label}>
      {highlightSql(text).map((run, i) =>
        run.className ? (
          <span key={i} className={run.className}>
            {run.text}
          </span>
        ) : (
          run.text
        ),
      )}
    </section>
  );
}
