import { useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { List, Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { counted } from '../admin/queries.ts';
import { objectPath } from '../shell/sections.ts';
import { ListDialog } from './ListDialog.tsx';
import { useListAudience, useLists } from './lists.ts';
import './library.css';

/** The user's own lists, and those that others share. */
export function ListsPage() {
  const lists = useLists();
  const audience = useListAudience();
  const [, navigate] = useLocation();
  const [creating, setCreating] = useState(false);
  useEffect(() => {
    document.title = 'Lists · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Lists</h1>
        </div>
        <span className="grow" />
        <button type="button" className="btn primary" onClick={() => setCreating(true)}>
          <Plus size={14} aria-hidden="true" />
          New list
        </button>
      </header>
      <div className="page-body scroll lists">
        {lists.error && <ErrorNote error={lists.error} />}
        {lists.isPending && <Loading />}
        {lists.data?.length === 0 && (
          <p className="t2">
            A list collects dashboards, notebooks, models and tables for a team or a topic.
          </p>
        )}
        {lists.data && lists.data.length > 0 && (
          <ul className="card" aria-label="Lists">
            {lists.data.map((list) => (
              <li key={list.id}>
                <Link href={objectPath('list', list.id)}>
                  <List size={16} className="mut" aria-hidden="true" />
                  <span className="ell grow">
                    {list.title} <span className="sm mut list-description">{list.description}</span>
                  </span>
                  <span className="sm mut list-fact">
                    {counted(list.items.length, 'item')} · {audience(list)}
                  </span>
                </Link>
              </li>
            ))}
          </ul>
        )}
      </div>
      {creating && (
        <ListDialog
          onSaved={({ id }) => navigate(objectPath('list', id))}
          onClose={() => setCreating(false)}
        />
      )}
    </>
  );
}
