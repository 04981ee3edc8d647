import { type ReactNode, useRef, useState } from 'react';
import type { TableColumnInfo, TableInfo } from '../../api/types.ts';
import { Pencil } from '../../ui/icons.ts';
import { DescriptionForm, type MetadataField } from './DescriptionForm.tsx';

interface DescriptionProps {
  info: TableInfo;
  /** The column to describe; undefined for the table itself. */
  column?: TableColumnInfo;
  /** Rendered at the start of the first line. */
  children?: ReactNode;
}

/** Shows the description, owner and tags of a table or column. Users who may change the table edit them in place. */
export function Description({ info, column, children }: DescriptionProps) {
  const [editing, setEditing] = useState<MetadataField | null>(null);
  const edited = useRef(false);
  const { doc, tags } = column ?? info;
  const owner = column ? null : info.owner;
  const editable = info.editable && !(column && info.kind === 'VIEW');
  /** Renders a value that is edited on click. Keyboard users use the edit button instead. */
  const editableText = (field: MetadataField, className: string, text: string) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: the edit button is the accessible equivalent.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the edit button is the accessible equivalent.
    <span
      key={text}
      className={`${className} ${editable ? 'editable' : ''}`}
      onClick={() => editable && window.getSelection()?.isCollapsed !== false && setEditing(field)}
    >
      {text}
    </span>
  );
  if (editing) {
    return (
      <>
        {children && <span className="row">{children}</span>}
        <DescriptionForm
          info={info}
          column={column}
          first={editing}
          onClose={() => {
            edited.current = true;
            setEditing(null);
          }}
        />
      </>
    );
  }
  const name = column?.name ?? info.name;
  const empty = !doc && !owner && tags.length === 0;
  const button = editable && (
    <button
      type="button"
      className={`btn ghost small ${column || !empty ? 'icon' : ''} describe`}
      aria-label={column || !empty ? `Edit ${name}` : undefined}
      title={`Edit ${name}`}
      ref={(shown) => {
        if (!shown || !edited.current) return;
        shown.focus();
        edited.current = false;
      }}
      onClick={() => setEditing('doc')}
    >
      <Pencil size={12} aria-hidden="true" />
      {!column && empty && 'Add description'}
    </button>
  );
  const labels = (
    <>
      {owner && editableText('owner', 't2', `Owner: ${owner}`)}
      {tags.map((tag) => editableText('tags', 'tag', tag))}
    </>
  );
  if (column) {
    return (
      <>
        <span className="row">
          {children}
          {labels}
          {button}
        </span>
        {doc && editableText('doc', 'column-doc', doc)}
      </>
    );
  }
  if (empty && !editable) return null;
  const labelled = Boolean(owner) || tags.length > 0;
  return (
    <div className="description">
      <div className="row">
        {doc && editableText('doc', 'table-doc', doc)}
        {!labelled && button}
      </div>
      {labelled && (
        <div className="row">
          {labels}
          {button}
        </div>
      )}
    </div>
  );
}
