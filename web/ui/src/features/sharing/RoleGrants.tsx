import { useMutation } from '@tanstack/react-query';
import type { ContentGrant } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { X } from '../../ui/icons.ts';
import { useRoles } from './roles.ts';
import './sharing.css';

interface RoleGrantsProps<T> {
  kind: 'dashboard' | 'notebook';
  owner: string;
  grants: ContentGrant[];
  /** Whether the grants are read-only. */
  readOnly: boolean;
  save: (grants: ContentGrant[]) => Promise<T>;
  onSaved: (response: T) => unknown;
}

/** Edits which roles can view or edit a dashboard or notebook. */
export function RoleGrants<T>({ kind, owner, grants, readOnly, save: store, onSaved }: RoleGrantsProps<T>) {
  const roles = useRoles();
  const save = useMutation({ mutationFn: store, onSuccess: onSaved });
  const available = roles.filter((role) => !grants.some((grant) => grant.role === role));
  const disabled = readOnly || save.isPending;
  return (
    <section aria-label="Roles">
      <h3>Roles</h3>
      <p className="t2">
        {grants.length === 0
          ? `All users can view this ${kind}. Its owner (${owner}) and administrators can edit it.`
          : `Only these roles, the owner (${owner}) and administrators can view this ${kind}.`}{' '}
        Each user sees only the rows that they are allowed to read.
      </p>
      <ul className="grants">
        {grants.map((grant) => (
          <li key={grant.role}>
            <b className="ell grow">{grant.role}</b>
            <select
              className="field"
              aria-label={`Permission of ${grant.role}`}
              disabled={disabled}
              value={grant.privileges.includes('Update') ? 'Update' : 'Select'}
              onChange={(event) => {
                const privileges = [event.target.value] as ContentGrant['privileges'];
                save.mutate(grants.map((item) => (item === grant ? { ...item, privileges } : item)));
              }}
            >
              <option value="Select">can view</option>
              <option value="Update">can edit</option>
            </select>
            <button
              type="button"
              className="btn ghost small icon"
              aria-label={`Remove ${grant.role}`}
              title="Remove"
              disabled={disabled}
              onClick={() => save.mutate(grants.filter((item) => item !== grant))}
            >
              <X size={14} aria-hidden="true" />
            </button>
          </li>
        ))}
      </ul>
      {readOnly ? (
        <p className="t2">
          Only the owner and administrators can change sharing. For a {kind} that is managed by a file or Git,
          set <code>grants</code>.
        </p>
      ) : (
        available.length > 0 && (
          <select
            className="field"
            aria-label="Add a role"
            value=""
            disabled={disabled}
            onChange={(event) =>
              save.mutate([...grants, { role: event.target.value, privileges: ['Select'] }])
            }
          >
            <option value="">Add a role…</option>
            {available.map((role) => (
              <option key={role}>{role}</option>
            ))}
          </select>
        )
      )}
      {!readOnly && roles.length === 0 && (
        <p className="t2">No roles are available. Ask an administrator to create one.</p>
      )}
      {save.error && <ErrorNote error={save.error} />}
    </section>
  );
}
