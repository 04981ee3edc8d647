import type { Catalog } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Plus } from '../../ui/icons.ts';
import { Field } from './FormDialog.tsx';
import { GrantCard } from './GrantCard.tsx';
import { OpenTableWarning } from './OpenTableWarning.tsx';
import { useUsers } from './queries.ts';
import type { GrantDraft } from './roleDraft.ts';
import type { useRoleEditor } from './useRoleEditor.ts';
import { ValueList } from './ValueList.tsx';

const NEW_GRANT: GrantDraft = {
  object: '',
  privileges: ['SELECT'],
  rowFilter: '',
  filter: { join: 'AND', conditions: [] },
  masks: [],
};

interface RoleFormProps {
  editor: ReturnType<typeof useRoleEditor>;
  catalog: Catalog;
  isNew: boolean;
}

/** The name, members and grants of a role. */
export function RoleForm({ editor, catalog, isNew }: RoleFormProps) {
  const { draft, edit, check } = editor;
  const setGrants = (grants: GrantDraft[]) => edit({ draft: { ...draft, grants } });
  return (
    <>
      {isNew && (
        <Field
          label="Role name"
          hint="Lowercase letters, digits, - and . only. With single sign-on, a group of the same name confers the role."
        >
          <input
            className="field tall admin-search"
            required
            pattern="[a-z0-9]([a-z0-9.\-]*[a-z0-9])?"
            maxLength={63}
            value={editor.name}
            onChange={(event) => edit({ name: event.target.value })}
          />
        </Field>
      )}
      <Members members={draft.members} onChange={(members) => edit({ draft: { ...draft, members } })} />
      <h3>Grants</h3>
      <p className="t2">Roles add up: a member sees every row and value that any of their roles shows.</p>
      {check?.error && <ErrorNote error={check.error} />}
      {draft.grants.map((grant, i) => (
        <GrantCard
          key={i}
          number={i + 1}
          grant={grant}
          catalog={catalog}
          taken={draft.grants.map(({ object }) => object)}
          gaps={editor.gaps[i] ?? []}
          check={check?.data?.grants[i]}
          onChange={(changed) => setGrants(draft.grants.map((each, at) => (at === i ? changed : each)))}
          onRemove={() => setGrants(draft.grants.filter((_, at) => at !== i))}
        />
      ))}
      {check?.data?.openTables.map((open) => (
        <OpenTableWarning key={open.table} open={open} grants={draft.grants} onChange={setGrants} />
      ))}
      <div>
        <button type="button" className="btn" onClick={() => setGrants([...draft.grants, NEW_GRANT])}>
          <Plus size={14} aria-hidden="true" />
          Add grant
        </button>
      </div>
    </>
  );
}

function Members({ members, onChange }: { members: string[]; onChange: (members: string[]) => void }) {
  const users = useUsers().data;
  const unknown = users ? members.filter((member) => !users.some(({ name }) => name === member)) : [];
  const admins = (users ?? []).filter(
    (user) => (user.admin || user.groupAdmin) && members.includes(user.name),
  );
  return (
    <>
      <h3>Members</h3>
      <ValueList
        label="Add member"
        placeholder="Add a user"
        values={members}
        suggestions={(users ?? []).map(({ name }) => name)}
        onChange={onChange}
      />
      {unknown.length > 0 && (
        <p className="sm warn">
          No user is named {unknown.join(', ')}. The role applies once a user of that name is created.
        </p>
      )}
      {admins.length > 0 && (
        <p className="sm warn">
          Row filters and masks do not apply to administrators: {admins.map(({ name }) => name).join(', ')}.
        </p>
      )}
    </>
  );
}
