import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { type ContentList, deleteList, loadList } from '../../api/library.ts';
import { DeleteDialog } from '../../ui/DeleteDialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Ellipsis, Pencil, Trash2, Users } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { useCanShare } from '../sharing/roles.ts';
import { SharingDialog } from '../sharing/SharingDialog.tsx';
import { ListDialog } from './ListDialog.tsx';
import { ListItems } from './ListItems.tsx';
import { LISTS_KEY, useListAudience } from './lists.ts';
import './library.css';

/** One list, with the items that the user may see. */
export function ListPage({ id }: { id: string }) {
  const { data: list, error } = useQuery({
    queryKey: [...LISTS_KEY, id],
    queryFn: () => loadList(id),
    staleTime: 0,
  });
  const audience = useListAudience();
  const title = list?.title ?? 'List';
  useEffect(() => {
    document.title = `${title} · Weir`;
  }, [title]);
  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          <Link href="/lists">Lists</Link>
          <span className="sep">/</span>
          <h1 className="ell">{title}</h1>
        </nav>
        {list && <span className="tag">{audience(list)}</span>}
        <span className="grow" />
        {list && <ListActions list={list} />}
      </header>
      <div className="page-body scroll lists">
        {error ? <ErrorNote error={error} /> : !list && <Loading />}
        {list?.description && <p className="t2">{list.description}</p>}
        {list && <ListItems list={list} />}
      </div>
    </>
  );
}

function ListActions({ list }: { list: ContentList }) {
  const [, navigate] = useLocation();
  const [open, setOpen] = useState<'share' | 'rename' | 'delete' | null>(null);
  const isOwner = useCanShare(list.owner);
  const close = () => setOpen(null);
  const rename = {
    label: 'Rename',
    icon: <Pencil size={14} aria-hidden="true" />,
    run: () => setOpen('rename'),
  };
  const remove = {
    label: 'Delete',
    icon: <Trash2 size={14} aria-hidden="true" />,
    run: () => setOpen('delete'),
  };
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen('share')}>
        <Users size={14} aria-hidden="true" />
        Share
      </button>
      {list.editable && (
        <Menu
          label="List menu"
          button={<Ellipsis size={16} aria-hidden="true" />}
          buttonClass="btn ghost icon"
          items={isOwner ? [rename, remove] : [rename]}
        />
      )}
      {open === 'share' && (
        <SharingDialog kind="list" slug={list.id} title={list.title} onClose={close}>
          <p className="sm t2">
            Sharing a list does not share its items. Each viewer sees those that they may open.
          </p>
        </SharingDialog>
      )}
      {open === 'rename' && <ListDialog list={list} onSaved={close} onClose={close} />}
      {open === 'delete' && (
        <DeleteDialog
          kind="list"
          title={list.title}
          hint="This cannot be undone. The items themselves are not deleted."
          remove={() => deleteList(list.id)}
          onDeleted={() => navigate('/lists')}
          onClose={close}
        />
      )}
    </>
  );
}
