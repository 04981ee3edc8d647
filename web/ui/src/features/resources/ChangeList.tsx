/** Lists the differences between two versions, one per line. */
export function Changes({ lines }: { lines: string[] }) {
  if (lines.length === 0) return <p>No differences.</p>;
  return (
    <ul className="changes">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
