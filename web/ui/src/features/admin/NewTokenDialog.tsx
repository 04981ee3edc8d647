import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { createToken } from '../../api/admin.ts';
import { dateTime } from '../../ui/format.ts';
import { SecretField } from '../../ui/SecretField.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { Field, FormDialog } from './FormDialog.tsx';
import { counted, DAY_SECONDS, useReload } from './queries.ts';

const LIFETIME_DAYS = [1, 7, 30, 90, 365];

/** Creates a token and shows it once. */
export function NewTokenDialog({ user, onClose }: { user: string; onClose: () => void }) {
  const reload = useReload();
  const [label, setLabel] = useState('');
  const [days, setDays] = useState(30);
  const create = useMutation({
    mutationFn: () => createToken({ user, label, lifetimeSeconds: days * DAY_SECONDS }),
    onSuccess: () => void reload(),
    gcTime: 0,
  });
  if (create.data) {
    return (
      <FormDialog key="created" title="Copy the new token" onClose={onClose}>
        <p className="t2">
          The token is shown only now. It expires on {dateTime(create.data.expiresEpochMillis)}.
        </p>
        <SecretField label="Token" value={create.data.token} />
        <Warnings warnings={create.data.warnings} />
      </FormDialog>
    );
  }
  return (
    <FormDialog
      title={`New token for ${user}`}
      submit={{ label: 'Create token', run: create.mutate, pending: create.isPending }}
      error={create.error}
      onClose={onClose}
    >
      <Field label="Label" hint="Where the token is used, such as “Python on my laptop”.">
        <input
          className="field tall"
          required
          maxLength={255}
          value={label}
          onChange={(event) => setLabel(event.target.value)}
        />
      </Field>
      <Field label="Expires after">
        <select className="field tall" value={days} onChange={(event) => setDays(Number(event.target.value))}>
          {LIFETIME_DAYS.map((count) => (
            <option key={count} value={count}>
              {counted(count, 'day')}
            </option>
          ))}
        </select>
      </Field>
    </FormDialog>
  );
}
