import { tokenizeSql } from './sql.ts';

/** Read-only SQL with syntax highlighting. */
export function Sql({ text, label }: { text: string; label: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="code scroll" tabIndex={0} aria-label={label}>
      {tokenizeSql(text).map((piece, i) =>
        piece.kind ? (
          <span key={i} className={piece.kind}>
            {piece.text}
          </span>
        ) : (
          piece.text
        ),
      )}
    </section>
  );
}
