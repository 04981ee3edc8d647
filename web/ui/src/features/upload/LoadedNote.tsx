import { exact } from '../../ui/format.ts';
import { CircleCheck } from '../../ui/icons.ts';
import type { Loaded } from './load.ts';

interface LoadedNoteProps {
  loaded: Loaded;
  /** Whether the note is part of a file's card. */
  compact?: boolean;
  onOpen: () => void;
}

/** Shows the outcome of a load: row counts, rejected rows and the server's notes. */
export function LoadedNote({ loaded, compact, onOpen }: LoadedNoteProps) {
  const { rows, rejected, report, notes } = loaded;
  return (
    <section className={compact ? 'loaded compact' : 'card loaded'} aria-label="Loaded" role="status">
      <h2>
        <CircleCheck size={14} className="ok" aria-hidden="true" /> {exact(rows)}{' '}
        {rows === 1 ? 'row' : 'rows'} loaded
      </h2>
      {rejected > 0 && (
        <p>
          {exact(rejected)} {rejected === 1 ? 'row was' : 'rows were'} rejected. The rejected rows are in the
          object <span className="mono">{report}</span> in the warehouse's object store.
        </p>
      )}
      <ul>
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
      <button type="button" className={compact ? 'btn small' : 'btn primary'} onClick={onOpen}>
        Open the table
      </button>
    </section>
  );
}
