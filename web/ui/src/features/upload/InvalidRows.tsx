import type { FileNote } from '../../api/uploads.ts';
import { bytes } from '../../ui/format.ts';
import { Note } from './Note.tsx';
import type { FileFormState } from './useFileForm.ts';

/** Whether a note names an unreadable row, or is the total that precedes the first of several. */
export function isAboutRows(note: FileNote, notes: FileNote[]): boolean {
  const rows = notes.filter((each) => each.text != null);
  return note.text != null || (rows.length > 1 && notes[notes.indexOf(note) + 1] === rows[0]);
}

/** The rows of a file that cannot be read: their total, and the text of the first ones. */
export function InvalidRows({ form }: { form: FileFormState }) {
  const { notes, choices, preview, change } = form;
  const [first, ...listed] = notes.filter((note) => isAboutRows(note, notes));
  if (!first) return null;
  const examined = preview.data?.examinedBytes;
  return (
    <section className="invalid-rows" aria-label="Invalid rows">
      <Note note={first} />
      {examined && <p className="sm t2">Only the first {bytes(examined)} of the file were checked.</p>}
      {listed.length > 0 && (
        <details>
          <summary className="sm">Show the rows</summary>
          {listed.map((note) => (
            <Note key={note.message} note={{ ...note, refuses: false }} />
          ))}
        </details>
      )}
      {first.refuses ? (
        <button
          type="button"
          className="btn small"
          onClick={() => change({ options: { ...choices.options, onError: 'report' } })}
        >
          Skip invalid rows
        </button>
      ) : (
        <p className="sm t2">Invalid rows will be skipped.</p>
      )}
    </section>
  );
}
