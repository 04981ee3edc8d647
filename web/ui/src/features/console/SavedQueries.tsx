import { useState } from 'react';
import type { SavedQuery } from '../../api/types.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Trash2 } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { useCanShare } from '../sharing/roles.ts';
import { SharingDialog } from '../sharing/SharingDialog.tsx';
import { useMoveToTrash } from '../trash/useMoveToTrash.ts';
import { matchingQueries, savedQueryUrl, useSavedQueries } from './SaveQuery.tsx';

interface SavedQueriesProps {
  onChoose: (query: SavedQuery) => void;
  /** Inserts the query's text into the editor, as a snippet. */
  onInsert: (sql: string) => void;
  onClose: () => void;
}

/** Lists the user's own saved queries and those shared by others. A click opens one. */
export function SavedQueries({ onChoose, onInsert, onClose }: SavedQueriesProps) {
  const [text, setText] = useState('');
  const [sharing, setSharing] = useState<SavedQuery | null>(null);
  const queries = useSavedQueries();
  const shown = matchingQueries(queries.data ?? [], text);
  if (sharing)
    return (
      <SharingDialog kind="query" slug={sharing.id} title={sharing.title} onClose={() => setSharing(null)} />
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
          <SavedRow
            key={query.id}
            query={query}
            onChoose={() => onChoose(query)}
            onInsert={() => onInsert(query.sql)}
            onShare={() => setSharing(query)}
            onTrashed={onClose}
          />
        ))}
      </ul>
    </Dialog>
  );
}

interface SavedRowProps {
  query: SavedQuery;
  onChoose: () => void;
  onInsert: () => void;
  onShare: () => void;
  /** Closes the list, which would otherwise cover the offer to undo. */
  onTrashed: () => void;
}

function SavedRow({ query, onChoose, onInsert, onShare, onTrashed }: SavedRowProps) {
  const isOwner = useCanShare(query.owner);
  const trash = useMoveToTrash();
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
      <button type="button" className="btn small" title="Insert the SQL at the cursor" onClick={onInsert}>
        Insert
      </button>
      <button type="button" className="btn small" aria-label={`Share ${query.title}`} onClick={onShare}>
        Share
      </button>
      <CopyButton text={savedQueryUrl(query.id)} label={`Copy the link to ${query.title}`} />
      {isOwner && (
        <button
          type="button"
          className="btn ghost small icon"
          aria-label={`Move ${query.title} to trash`}
          title="Move to trash"
          onClick={() => trash({ kind: 'query', slug: query.id }, onTrashed)}
        >
          <Trash2 size={14} aria-hidden="true" />
        </button>
      )}
    </li>
  );
}
