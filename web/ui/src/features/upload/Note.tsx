import type { FileNote } from '../../api/uploads.ts';
import { CircleAlert, TriangleAlert } from '../../ui/icons.ts';

/** Shows a warning or error that the server reported for the file. */
export function Note({ note: { message, refuses, text } }: { note: FileNote }) {
  return (
    <p className="file-note" role={refuses ? 'alert' : undefined}>
      {refuses ? (
        <CircleAlert size={14} className="bad" aria-label="Error" />
      ) : (
        <TriangleAlert size={14} className="warn" aria-label="Warning" />
      )}
      <span>
        {message}
        {text != null && <code className="row-text mono">{text}</code>}
      </span>
    </p>
  );
}
