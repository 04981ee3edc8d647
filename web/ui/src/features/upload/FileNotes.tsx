import type { FileNote } from '../../api/uploads.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Note } from './Note.tsx';
import type { Failure } from './OptionFields.tsx';

interface FileNotesProps {
  failures: Failure[];
  notes: FileNote[];
  /** A client-side validation error that prevents loading. */
  problem: string | undefined;
}

/** Shows the errors and warnings that concern the whole file. */
export function FileNotes({ failures, notes, problem }: FileNotesProps) {
  return (
    <>
      {failures.map(({ error }) => (
        <ErrorNote key={String(error)} error={error} />
      ))}
      {notes.map((note) => (
        <Note key={note.message} note={note} />
      ))}
      {problem && <Note note={{ message: problem, refuses: true }} />}
    </>
  );
}
