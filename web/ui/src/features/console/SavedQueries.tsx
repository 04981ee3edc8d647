import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { deleteSavedQuery, putSavedQuery } from '../../api/index.ts';
import type { SavedQuery } from '../../api/types.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { DeleteDialog } from '../../ui/DeleteDialog.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Trash2 } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { SAVED_KEY, savedQueryUrl, useSavedQueries } from './SaveQuery.tsx';

interface SavedQueriesProps {
  onChoose: (query: SavedQuery) => void;
  onClose: () => void;
}

/** Lists the user's own saved queries and those shared by others. A click opens one. */
export function SavedQueries({ onChoose, onClose }: SavedQueriesProps) {
  const [text, setText] = useState('');
  const queries = useSavedQueries();
  const wanted = text.trim().toLowerCase();
  const shown = (queries.data ?? []).filter((query) =>
    `${query.title}\n${query.owner}\n${query.sql}`.toLowerCase().includes(wanted),
  );
  return (
    <Dialog label="Saved queries" className="history-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Saved queries</h2>
        <button type="button" className="btn ghost small" onClick={onClose}>
          Close <kbd>Esc</kbd>
        </button>
      </div>
      <div className="saved-find">
        <input
          className="field"
          placeholder="Find by name, owner or SQL"
          aria-label="Find a saved query"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
      </div>
      {queries.error && <ErrorNote error={queries.error} />}
      {queries.isPending && <Loading lines={3} />}
      {queries.data && shown.length === 0 && (
        <p className="note mut">
          {text
            ? 'No matching saved queries.'
            : 'No saved queries yet. Click “Save” in the editor to add one.'}
        </p>
      )}
      <ul className="history saved">
        {shown.map((query) => (
          <SavedRow key={query.id} query={query} onChoose={() => onChoose(query)} />
        ))}
      </ul>
    </Dialog>
  );
}

function SavedRow({ query, onChoose }: { query: SavedQuery; onChoose: () => void }) {
  const client = useQueryClient();
  const [deleting, setDeleting] = useState(false);
  const share = useMutation({
    mutationFn: () =>
      putSavedQuery(query.id, {
        title: query.title,
        sql: query.sql,
        parameters: query.parameters,
        shared: !query.shared,
      }),
    onSuccess: () => client.invalidateQueries({ queryKey: SAVED_KEY }),
  });
  return (
    <li>
      <button type="button" onClick={onChoose}>
        <b className="ell">{query.title}</b>
        <span className="mono ell grow mut">{query.sql.replace(/\s+/g, ' ').trim()}</span>
        <span className="sm mut">{query.owner}</span>
        <span className="sm mut tn" title={dateTime(query.updatedEpochMillis)}>
          {ago(query.updatedEpochMillis)}
        </span>
      </button>
      {query.editable ? (
        <button
          type="button"
          className="btn small"
          aria-pressed={query.shared}
          title={query.shared ? 'Shared with all users. Click to make it private' : 'Share with all users'}
          disabled={share.isPending}
          onClick={() => share.mutate()}
        >
          {query.shared ? 'Shared' : 'Share'}
        </button>
      ) : (
        <span className="tag">shared</span>
      )}
      <CopyButton text={savedQueryUrl(query.id)} label={`Copy the link to ${query.title}`} />
      {query.editable && (
        <button
          type="button"
          className="btn ghost small icon"
          aria-label={`Delete ${query.title}`}
          title="Delete"
          onClick={() => setDeleting(true)}
        >
          <Trash2 size={14} aria-hidden="true" />
        </button>
      )}
      {deleting && (
        <DeleteDialog
          kind="saved query"
          title={query.title}
          hint="Tabs that were opened from this saved query keep their SQL."
          remove={() => deleteSavedQuery(query.id)}
          onDeleted={() => client.invalidateQueries({ queryKey: SAVED_KEY })}
          onClose={() => setDeleting(false)}
        />
      )}
    </li>
  );
}
