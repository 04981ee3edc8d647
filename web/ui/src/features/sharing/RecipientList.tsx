import type { SharingGrant, SharingRecipient, SharingResponse } from '../../api/sharing.ts';
import { TriangleAlert, User, Users, X } from '../../ui/icons.ts';
import { keyOf, labelOf } from './grants.ts';

interface RecipientListProps {
  stored: Pick<SharingResponse, 'recipients' | 'editable'> & { owner?: string };
  /** The grants to show, including those that are being saved. */
  grants: SharingGrant[];
  onChange: (grants: SharingGrant[]) => void;
}

/** Lists the owner and the recipients of an object, with a warning for each recipient who cannot use it. */
export function RecipientList({ stored, grants, onChange }: RecipientListProps) {
  return (
    <ul className="grants" aria-label="People and roles with access">
      {stored.owner && (
        <li>
          <RecipientName grant={{ user: stored.owner, editor: true }} />
          <span className="sm mut">owner</span>
        </li>
      )}
      {grants.map((grant) => {
        const recipient = stored.recipients.find((each) => keyOf(each.grant) === keyOf(grant));
        const warning = recipient && warningOf(recipient);
        const setEditor = (editor: boolean) =>
          onChange(grants.map((each) => (each === grant ? { ...each, editor } : each)));
        return (
          <li key={keyOf(grant)}>
            <RecipientName grant={grant} displayName={recipient?.displayName} />
            <select
              className="field"
              aria-label={`Permission of ${labelOf(grant)}`}
              disabled={!stored.editable}
              value={grant.editor ? 'edit' : 'view'}
              onChange={(event) => setEditor(event.target.value === 'edit')}
            >
              <option value="view">can view</option>
              <option value="edit">can edit</option>
            </select>
            {stored.editable && (
              <button
                type="button"
                className="btn ghost small icon"
                aria-label={`Remove ${labelOf(grant)}`}
                title="Remove"
                onClick={() => onChange(grants.filter((each) => each !== grant))}
              >
                <X size={14} aria-hidden="true" />
              </button>
            )}
            {warning && (
              <p className="grant-warning sm warn" role="status">
                <TriangleAlert size={14} aria-hidden="true" />
                {warning}
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** The icon and the name of a user or role. */
export function RecipientName(props: { grant: SharingGrant; displayName?: string | undefined }) {
  const { user, role } = props.grant;
  const shown = props.displayName || user || role;
  const Icon = user ? User : Users;
  return (
    <span className="row grow">
      <Icon size={14} className="mut" aria-hidden="true" />
      <span className="ell">
        {shown} <span className="sm mut">{user ? shown !== user && user : 'role'}</span>
      </span>
    </span>
  );
}

function warningOf({ grant, exists, missingTables }: SharingRecipient): string | undefined {
  if (!exists)
    return grant.user
      ? 'This user was removed or disabled. A new user with the same name has no access.'
      : 'This role does not exist, or was deleted after it was added.';
  if (missingTables.length === 0) return undefined;
  const subject = grant.user ?? 'This role';
  return `${subject} cannot read ${missingTables.join(', ')}. Ask an administrator to grant access.`;
}
