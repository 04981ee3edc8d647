/** Snippets are the console's saved queries, with their sharing, search and trash. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'wouter';
import { addSavedQuery } from '../../api/index.ts';
import type { SavedQuery } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Pencil, Users } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { matchingQueries, SAVED_KEY, useSavedQueries } from '../console/SaveQuery.tsx';
import { SharingDialog } from '../sharing/SharingDialog.tsx';

/** Lists the snippets that the user may see. A click inserts one. */
export function SnippetList({ onInsert }: { onInsert: (sql: string) => void }) {
  const [search, setSearch] = useState('');
  const [sharing, setSharing] = useState<SavedQuery | null>(null);
  const saved = useSavedQueries();
  const shown = matchingQueries(saved.data ?? [], search);
  return (
    <>
      <input
        className="field"
        placeholder="Find by name, owner or SQL"
        aria-label="Find a snippet"
        value={search}
        onChange={(event) => setSearch(event.target.value)}
      />
      {saved.error && <ErrorNote error={saved.error} />}
      {saved.isPending && <Loading lines={3} />}
      {saved.data && shown.length === 0 && (
        <p className="note mut">
          {search
            ? `No matches for “${search}”.`
            : 'No snippets yet. Choose “Save as a snippet” in the menu of a cell.'}
        </p>
      )}
      <ul className="snippets scroll" aria-label="Snippets">
        {shown.map((snippet) => (
          <li key={snippet.id}>
            <button
              type="button"
              title={`Insert ${snippet.title}, by ${snippet.owner}`}
              onClick={() => onInsert(snippet.sql)}
            >
              <b className="ell">{snippet.title}</b>
              <span className="mono ell mut">{snippet.sql.slice(0, 200)}</span>
            </button>
            <button
              type="button"
              className="btn ghost small icon"
              aria-label={`Share ${snippet.title}`}
              title="Share"
              onClick={() => setSharing(snippet)}
            >
              <Users size={14} aria-hidden="true" />
            </button>
            <Link
              className="btn ghost small icon"
              href={`/sql/saved/${snippet.id}`}
              aria-label={`Open ${snippet.title} in the SQL console`}
              title="Open in the SQL console"
            >
              <Pencil size={14} aria-hidden="true" />
            </Link>
          </li>
        ))}
      </ul>
      {sharing && (
        <SharingDialog
          kind="query"
          slug={sharing.id}
          title={sharing.title}
          onClose={() => setSharing(null)}
        />
      )}
    </>
  );
}

/** Saves SQL as a snippet. */
export function SaveSnippet({ sql: initial, onClose }: { sql: string; onClose: () => void }) {
  const client = useQueryClient();
  const [snippet, setSnippet] = useState({ title: '', sql: initial, shared: false });
  const save = useMutation({
    mutationFn: () => addSavedQuery(snippet),
    onSuccess: async () => {
      await client.invalidateQueries({ queryKey: SAVED_KEY, refetchType: 'all' });
      onClose();
    },
  });
  return (
    <Dialog label="Save as a snippet" onClose={onClose}>
      <form
        className="confirm save-form"
        onSubmit={(event) => {
          event.preventDefault();
          save.mutate();
        }}
      >
        <h2>Save as a snippet</h2>
        <label>
          <span className="sm t2">Name</span>
          <input
            className="field"
            required
            pattern=".*\S.*"
            maxLength={200}
            value={snippet.title}
            onChange={(event) => setSnippet({ ...snippet, title: event.target.value })}
          />
        </label>
        <label>
          <span className="sm t2">SQL</span>
          <textarea
            className="field mono"
            required
            rows={6}
            spellCheck={false}
            value={snippet.sql}
            onChange={(event) => setSnippet({ ...snippet, sql: event.target.value })}
          />
        </label>
        <label className="snippet-shared">
          <input
            type="checkbox"
            checked={snippet.shared}
            onChange={(event) => setSnippet({ ...snippet, shared: event.target.checked })}
          />
          Share with all users
        </label>
        <p className="sm mut">To insert it, type the start of its name in an SQL editor.</p>
        {save.error && <ErrorNote error={save.error} />}
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          <button type="submit" className="btn primary" disabled={save.isPending}>
            Save
          </button>
        </div>
      </form>
    </Dialog>
  );
}
