import { useRef } from 'react';
import { Link } from 'wouter';
import {
  type ContentList,
  type ListItem,
  moveListItem,
  removeHiddenItems,
  setListed,
} from '../../api/library.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ArrowDown, ArrowUp, X } from '../../ui/icons.ts';
import { counted } from '../admin/queries.ts';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { KINDS } from '../shell/kinds.ts';
import { objectPath } from '../shell/sections.ts';
import { useListChange } from './lists.ts';

/** The items of a list. An editor orders them by dragging or with buttons. */
export function ListItems({ list }: { list: ContentList }) {
  const { id, items, editable, hiddenItems } = list;
  const change = useListChange();
  const dragged = useRef<ListItem>(null);
  const move = (item: ListItem, position: number) => change.mutate(() => moveListItem(id, item, position));
  return (
    <>
      {change.error && <ErrorNote error={change.error} />}
      {items.length === 0 ? (
        <p className="t2">
          {editable
            ? 'To add a dashboard, notebook, model or table, open it and choose Add to list in its menu.'
            : 'This list has no items that you can see.'}
        </p>
      ) : (
        <ol className="card" aria-label="Items">
          {items.map((item, at) => (
            <li
              key={`${item.kind}/${item.slug}`}
              draggable={editable}
              onDragStart={() => {
                dragged.current = editable ? item : null;
              }}
              onDragEnd={() => {
                dragged.current = null;
              }}
              onDragOver={(event) => dragged.current && event.preventDefault()}
              onDrop={(event) => {
                event.preventDefault();
                if (dragged.current) move(dragged.current, at);
              }}
            >
              <ItemLink item={item} />
              {editable && (
                <>
                  <Action
                    icon={ArrowUp}
                    label={`Move ${item.title} up`}
                    run={at > 0 && (() => move(item, at - 1))}
                  />
                  <Action
                    icon={ArrowDown}
                    label={`Move ${item.title} down`}
                    run={at < items.length - 1 && (() => move(item, at + 1))}
                  />
                  <Action
                    icon={X}
                    label={`Remove ${item.title} from the list`}
                    run={() => change.mutate(() => setListed(id, item, false))}
                  />
                </>
              )}
            </li>
          ))}
        </ol>
      )}
      {hiddenItems > 0 && (
        <p className="sm t2">
          Hidden: {counted(hiddenItems, 'item')}, deleted or not shared with you. A restored item returns to
          its position.{' '}
          {editable && (
            <button
              type="button"
              className="btn small"
              onClick={() => change.mutate(() => removeHiddenItems(id))}
            >
              Remove hidden items
            </button>
          )}
        </p>
      )}
    </>
  );
}

function ItemLink({ item }: { item: ListItem }) {
  const { icon: Icon, label } = KINDS[item.kind];
  return (
    <Link href={objectPath(item.kind, item.slug)}>
      <Icon size={16} className="mut" role="img" aria-label={label} />
      <span className="ell">{item.title}</span>
      <CertifiedMark kind={item.kind} slug={item.slug} />
      <span className="grow" />
      <span className="sm mut list-fact">{item.owner}</span>
    </Link>
  );
}

/** An unavailable button stays focusable, so that the focus survives a move to either end. */
function Action({ icon: Icon, label, run }: { icon: typeof X; label: string; run: (() => void) | false }) {
  return (
    <button
      type="button"
      className="btn ghost small icon"
      aria-label={label}
      title={label}
      aria-disabled={!run}
      onClick={run || undefined}
    >
      <Icon size={14} aria-hidden="true" />
    </button>
  );
}
