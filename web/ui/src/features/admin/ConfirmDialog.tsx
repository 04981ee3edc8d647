import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { Field, FormDialog } from './FormDialog.tsx';
import { useReload } from './queries.ts';

/** A change that needs confirmation. */
export interface Confirmation {
  title: string;
  /** The consequences. */
  text: string;
  /** The label of the button that confirms. */
  verb: string;
  /** For a change that cannot be undone, the name that the user must type. */
  typedName?: string;
  run: () => Promise<unknown>;
}

/** Runs a change after confirmation, and reloads the page's data. */
export function ConfirmDialog({ change, onClose }: { change: Confirmation; onClose: () => void }) {
  const reload = useReload();
  const [typed, setTyped] = useState('');
  const run = useMutation({
    mutationFn: change.run,
    onSuccess: () => {
      void reload();
      onClose();
    },
  });
  const pending = run.isPending || (change.typedName !== undefined && typed !== change.typedName);
  return (
    <FormDialog
      title={change.title}
      submit={{ label: change.verb, run: run.mutate, pending, danger: true }}
      error={run.error}
      onClose={onClose}
    >
      <p className="t2">{change.text}</p>
      {change.typedName !== undefined && (
        <Field label={`Type ${change.typedName} to confirm`}>
          <input
            className="field tall"
            autoComplete="off"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        </Field>
      )}
    </FormDialog>
  );
}
