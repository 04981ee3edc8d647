import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { describeTable } from '../../api/index.ts';
import type { TableColumnInfo, TableDescription, TableInfo } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { DropDialog } from './DropDialog.tsx';

/** The editable metadata fields; also the names of the form controls. */
export type MetadataField = 'doc' | 'owner' | 'tags';

interface DescriptionFormProps {
  info: TableInfo;
  column: TableColumnInfo | undefined;
  /** The field that receives the initial focus. */
  first: MetadataField;
  onClose: () => void;
}

const listOf = (text: string) => [
  ...new Set(
    text
      .split(',')
      .map((tag) => tag.trim())
      .filter(Boolean),
  ),
];

/**
 * Edits the description, owner and tags of a table or column. Sends only the changed fields, to preserve
 * concurrent edits of the others.
 */
export function DescriptionForm({ info, column, first, onClose }: DescriptionFormProps) {
  const client = useQueryClient();
  const form = useRef<HTMLFormElement>(null);
  const [before] = useState(() => {
    const { doc, tags } = column ?? info;
    return { doc: doc ?? '', tags: tags.join(', '), owner: info.owner ?? '' };
  });
  const [now, setNow] = useState(before);
  const [dropping, setDropping] = useState(false);
  const saving = useMutation({
    mutationFn: async () => {
      const changes: TableDescription = {};
      if (now.doc !== before.doc) changes.doc = now.doc.trim();
      if (now.tags !== before.tags) changes.tags = listOf(now.tags);
      if (!column && now.owner !== before.owner) changes.owner = now.owner.trim();
      if (Object.keys(changes).length === 0) return;
      await describeTable(
        info.namespace,
        info.name,
        column ? { columns: { [column.name]: changes } } : changes,
      );
      await client.invalidateQueries({ queryKey: ['table'] });
    },
    onSuccess: onClose,
  });
  useLayoutEffect(() => {
    const all = form.current?.elements;
    const field = all?.namedItem(first) ?? all?.item(0);
    if (field instanceof HTMLElement) field.focus();
  }, [first]);

  const onKeyDown = (event: KeyboardEvent<HTMLFormElement>) => {
    if (event.key === 'Escape') {
      event.stopPropagation();
      onClose();
    } else if (
      event.key === 'Enter' &&
      !event.shiftKey &&
      !event.nativeEvent.isComposing &&
      event.target instanceof HTMLTextAreaElement
    ) {
      event.preventDefault();
      event.currentTarget.requestSubmit();
    }
  };
  const field = (name: MetadataField) => ({
    name,
    className: 'field',
    value: now[name],
    onChange: (event: { target: { value: string } }) => setNow({ ...now, [name]: event.target.value }),
  });
  const managed = (column ?? info).docManaged;
  const fields = (
    <form
      ref={form}
      className={`describing ${column ? 'column' : ''}`}
      aria-label={`Edit ${column?.name ?? info.name}`}
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault();
        if (!saving.isPending) saving.mutate();
      }}
    >
      {managed ? (
        <p className="sm t2">“{before.doc}” is managed by a Table resource. Edit the description there.</p>
      ) : (
        <label>
          Description
          <textarea rows={column ? 2 : 3} maxLength={10_000} {...field('doc')} />
        </label>
      )}
      {!column && (
        <label>
          Owner
          <input maxLength={200} placeholder="A person or a team" {...field('owner')} />
        </label>
      )}
      <label>
        Tags
        <input placeholder="Comma-separated" {...field('tags')} />
      </label>
      {saving.error && <ErrorNote error={saving.error} />}
      <div className="row">
        <button type="submit" className="btn small" disabled={saving.isPending}>
          Save
        </button>
        <button type="button" className="btn small" onClick={onClose}>
          Cancel
        </button>
        <span className="mut xs">Enter saves, Esc cancels</span>
        <span className="grow" />
        {/* A table that is managed by a Table resource can be dropped only through that resource. */}
        {info.kind === 'TABLE' && !info.docManaged && (
          <button type="button" className="btn ghost small danger" onClick={() => setDropping(true)}>
            Drop {column ? 'column' : 'table'}…
          </button>
        )}
      </div>
    </form>
  );
  // The dialog is outside the form so that its key events do not bubble to the form.
  return (
    <>
      {fields}
      {dropping && <DropDialog info={info} column={column?.name} onClose={() => setDropping(false)} />}
    </>
  );
}
