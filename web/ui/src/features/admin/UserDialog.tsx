import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { changeUser, createUser, type User } from '../../api/admin.ts';
import { loadOidcStatus } from '../../api/index.ts';
import { AttributesEditor } from '../../ui/AttributesEditor.tsx';
import { changedAttributes, describeAttributes } from '../../ui/attributes.ts';
import { useSession } from '../session/session.ts';
import { Checkbox, Field, FormDialog } from './FormDialog.tsx';
import { InvitationDialog } from './InvitationDialog.tsx';
import { useReload, useRoles } from './queries.ts';
import { changeOf, formOf, suggestName, type UserForm } from './users.ts';

/** Changes a user, or creates one if `user` is null and continues with the invitation. */
export function UserDialog({ user, onClose }: { user: User | null; onClose: () => void }) {
  const reload = useReload();
  const isSelf = useSession().data?.principal === user?.name;
  const singleSignOn = useQuery({ queryKey: ['oidc'], queryFn: loadOidcStatus }).data?.enabled;
  const [form, setForm] = useState(() => formOf(user));
  const [typedName, setTypedName] = useState<string | null>(null);
  const name = typedName ?? suggestName(form);
  const set = (fields: Partial<UserForm>) => setForm({ ...form, ...fields });
  const claimed = describeAttributes(user?.claimAttributes);
  const save = useMutation({
    mutationFn: () =>
      user
        ? changeUser(user.name, changeOf(formOf(user), form))
        : createUser({ ...form, name, attributes: changedAttributes([], form.attributes) }),
    onSuccess: () => {
      void reload();
      if (user) onClose();
    },
  });
  if (!user && save.data) return <InvitationDialog user={save.data} onClose={onClose} />;
  return (
    <FormDialog
      title={user ? `Edit ${user.name}` : 'Invite a user'}
      submit={{ label: user ? 'Save' : 'Create user', run: save.mutate, pending: save.isPending }}
      error={save.error}
      onClose={onClose}
    >
      {!user && singleSignOn && (
        <p className="admin-note">
          People with an account at your identity provider need no invitation: their first sign-in creates
          their user. A user of the same name that you create here would block that sign-in.
        </p>
      )}
      <Field label="Full name">
        <input
          className="field tall"
          required
          maxLength={100}
          value={form.displayName}
          onChange={(event) => set({ displayName: event.target.value })}
        />
      </Field>
      <Field
        label="Email"
        hint="Optional. Invitations, sign-in links and subscribed reports are sent to this address."
      >
        <input
          className="field tall"
          type="email"
          value={form.email}
          onChange={(event) => set({ email: event.target.value })}
        />
      </Field>
      {!user && (
        <Field label="User name" hint="Identifies the user in roles and logs. It cannot be changed.">
          <input
            className="field tall"
            required
            maxLength={100}
            value={name}
            onChange={(event) => setTypedName(event.target.value)}
          />
        </Field>
      )}
      <RoleChoices
        chosen={form.roles}
        byGroup={user?.groupRoles ?? []}
        onChange={(roles) => set({ roles })}
      />
      <AttributesEditor
        drafts={form.attributes}
        hint={
          claimed
            ? `They override those from the identity provider (${claimed}).`
            : 'Optional. Row filters can match a column against these values.'
        }
        onChange={(attributes) => set({ attributes })}
      />
      <Checkbox
        checked={form.admin || Boolean(user?.groupAdmin)}
        disabled={Boolean(user?.groupAdmin)}
        onChange={(admin) => set({ admin })}
      >
        Administrator{' '}
        <span className="mut">
          {user?.groupAdmin
            ? 'through a group of the identity provider'
            : 'with access to all data and settings'}
        </span>
      </Checkbox>
      {isSelf && user?.admin && !form.admin && (
        <p className="admin-note" role="status">
          You will lose access to these pages. Only another administrator can restore it.
        </p>
      )}
    </FormDialog>
  );
}

interface RoleChoicesProps {
  chosen: string[];
  byGroup: string[];
  onChange: (roles: string[]) => void;
}

function RoleChoices({ chosen, byGroup, onChange }: RoleChoicesProps) {
  const roles = useRoles().data;
  return (
    <fieldset className="admin-choices">
      <legend>Roles</legend>
      {roles?.length === 0 && (
        <p className="mut">There are no roles yet. Without one, a user sees no table.</p>
      )}
      {roles?.map(({ name, managed }) => (
        <Checkbox
          key={name}
          checked={chosen.includes(name) || byGroup.includes(name)}
          disabled={managed || byGroup.includes(name)}
          onChange={(on) => onChange(on ? [...chosen, name] : chosen.filter((role) => role !== name))}
        >
          {name}
          {byGroup.includes(name) && <span className="mut"> through a group</span>}
          {managed && <span className="mut"> (members are set in its resource)</span>}
        </Checkbox>
      ))}
    </fieldset>
  );
}
