import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { deleteFromTrash, listTrash, type TrashItem } from '../../api/sharing.ts';
import { DeleteDialog } from '../../ui/DeleteDialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Undo2 } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { KINDS } from '../shell/kinds.ts';
import { useRestore } from './useMoveToTrash.ts';
import './trash.css';

const DAY_MILLIS = 86_400_000;

/** Lists deleted objects, and restores them or deletes them permanently. */
export function TrashPage() {
  const client = useQueryClient();
  const trash = useQuery({ queryKey: ['trash'], queryFn: listTrash, staleTime: 0 });
  const [deleting, setDeleting] = useState<TrashItem | null>(null);
  useEffect(() => {
    document.title = 'Trash · Weir';
  }, []);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Trash</h1>
        </div>
      </header>
      <div className="page-body scroll trash">
        {trash.error && <ErrorNote error={trash.error} />}
        {trash.isPending && <Loading />}
        {trash.data && (
          <p className="t2">
            {trash.data.items.length === 0 && 'The trash is empty. '}
            Items can be restored for {trash.data.retentionDays} days, with their versions, comments and
            sharing. Their schedules and embeds are stopped meanwhile.
          </p>
        )}
        {trash.data && trash.data.items.length > 0 && (
          <ul className="card" aria-label="Items in the trash">
            {trash.data.items.map((item) => (
              <Item key={item.id} item={item} onDelete={() => setDeleting(item)} />
            ))}
          </ul>
        )}
      </div>
      {deleting && (
        <DeleteDialog
          kind={KINDS[deleting.kind].label.toLowerCase()}
          title={deleting.title}
          hint="This cannot be undone."
          remove={() => deleteFromTrash(deleting.id)}
          onDeleted={() => {
            setDeleting(null);
            return client.invalidateQueries({ queryKey: ['trash'] });
          }}
          onClose={() => setDeleting(null)}
        />
      )}
    </>
  );
}

function Item({ item, onDelete }: { item: TrashItem; onDelete: () => void }) {
  const restore = useRestore();
  const { icon: Icon, label } = KINDS[item.kind];
  const days = Math.max(1, Math.round((item.expiresEpochMillis - Date.now()) / DAY_MILLIS));
  return (
    <li>
      <Icon size={16} className="mut" aria-hidden="true" />
      <div className="trash-name">
        <div className="ell">{item.title}</div>
        <div className="sm mut">
          {label} of {item.owner} · deleted {item.deletedBy !== item.owner && `by ${item.deletedBy} `}
          <span title={dateTime(item.deletedEpochMillis)}>{ago(item.deletedEpochMillis)}</span> ·{' '}
          <span title={dateTime(item.expiresEpochMillis)}>
            {days} {days === 1 ? 'day' : 'days'} left
          </span>
        </div>
      </div>
      <div className="row">
        <button
          type="button"
          className="btn"
          aria-label={`Restore ${item.title}`}
          disabled={restore.isPending}
          onClick={() => restore.mutate(item.id)}
        >
          <Undo2 size={14} aria-hidden="true" />
          Restore
        </button>
        <button
          type="button"
          className="btn ghost danger"
          aria-label={`Delete permanently ${item.title}`}
          onClick={onDelete}
        >
          Delete permanently
        </button>
      </div>
    </li>
  );
}
