import { useState } from 'react';
import { type ContentList, createList, type ObjectName, setListed } from '../../api/library.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Checkbox, Field, FormDialog } from '../admin/FormDialog.tsx';
import { useListAudience, useListChange, useLists } from './lists.ts';

/** Adds an object to the lists that the user may edit, or to a new one. Each change is saved at once. */
export function AddToList({ object, onClose }: { object: ObjectName; onClose: () => void }) {
  const lists = useLists();
  const change = useListChange();
  const audience = useListAudience();
  const [title, setTitle] = useState('');
  const [pending, setPending] = useState<Record<string, boolean>>({});
  const contains = ({ items }: ContentList) =>
    items.some((item) => item.kind === object.kind && item.slug === object.slug);
  const toggle = (id: string, listed: boolean) => {
    setPending({ ...pending, [id]: listed });
    change.mutate(() => setListed(id, object, listed), { onSettled: () => setPending({}) });
  };
  const create = () =>
    change.mutate(async () => setListed((await createList({ title })).id, object, true), {
      onSuccess: () => setTitle(''),
    });
  return (
    <FormDialog
      title="Add to list"
      submit={title.trim() ? { label: 'Create and add', run: create, pending: change.isPending } : undefined}
      error={change.error ?? lists.error}
      onClose={onClose}
    >
      {lists.isPending && <Loading lines={2} />}
      {lists.data
        ?.filter((list) => list.editable)
        .map((list) => (
          <Checkbox
            key={list.id}
            checked={pending[list.id] ?? contains(list)}
            onChange={(on) => toggle(list.id, on)}
          >
            {list.title} <span className="sm mut">{audience(list)}</span>
          </Checkbox>
        ))}
      <Field label="New list" hint="A list is private until you share it.">
        <input
          className="field tall"
          autoComplete="off"
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
      </Field>
    </FormDialog>
  );
}
