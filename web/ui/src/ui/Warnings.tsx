/** The warnings of a change, or of a statement that is queued or succeeded. Results stored by earlier versions have none. */
export function Warnings({ warnings = [] }: { warnings: readonly string[] | undefined }) {
  if (warnings.length === 0) return null;
  return (
    <div className="warnings" role="status" aria-label="Warnings">
      {warnings.map((warning) => (
        <p key={warning} className="note">
          <b className="warn">Warning:</b> {warning}
        </p>
      ))}
    </div>
  );
}
