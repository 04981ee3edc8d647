import { useState } from 'react';
import { type ContentList, createList, describeList } from '../../api/library.ts';
import { Field, FormDialog } from '../admin/FormDialog.tsx';
import { useListChange } from './lists.ts';

interface ListDialogProps {
  /** The list to rename; without it, a list is created. */
  list?: ContentList;
  onSaved: (list: ContentList) => void;
  onClose: () => void;
}

/** Asks for the title and the description of a list. */
export function ListDialog({ list, onSaved, onClose }: ListDialogProps) {
  const change = useListChange();
  const [title, setTitle] = useState(list?.title ?? '');
  const [description, setDescription] = useState(list?.description ?? '');
  const body = { title, description };
  const save = () =>
    change.mutate(() => (list ? describeList(list.id, body) : createList(body)), { onSuccess: onSaved });
  return (
    <FormDialog
      title={list ? 'Rename the list' : 'New list'}
      submit={{ label: list ? 'Save' : 'Create', run: save, pending: change.isPending }}
      error={change.error}
      onClose={onClose}
    >
      <Field label="Title">
        <input
          className="field tall"
          required
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
      </Field>
      <Field label="Description (optional)">
        <input
          className="field tall"
          value={description}
          onChange={(event) => setDescription(event.target.value)}
        />
      </Field>
    </FormDialog>
  );
}
