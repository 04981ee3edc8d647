import './resources.css';

/** Lists the differences between two versions, one per line. */
export function ChangeList({ lines }: { lines: string[] }) {
  if (lines.length === 0) return <p>No differences.</p>;
  return (
    <ul className="changes">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
