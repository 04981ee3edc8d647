import {
  changeUser,
  deleteUser,
  revokeInvitation,
  revokeUserTokens,
  type User,
  type UserChange,
} from '../../api/admin.ts';
import { type AttributeDraft, changedAttributes, draftsOf } from '../../ui/attributes.ts';
import type { Confirmation } from './ConfirmDialog.tsx';

/** The editable fields of a user. */
export interface UserForm {
  displayName: string;
  email: string;
  admin: boolean;
  roles: string[];
  attributes: AttributeDraft[];
}

export const formOf = (user: User | null): UserForm => ({
  displayName: user?.displayName ?? '',
  email: user?.email ?? '',
  admin: user?.admin ?? false,
  roles: user?.roles ?? [],
  attributes: draftsOf(user?.attributes),
});

/** Returns only the changed fields, so that another administrator's changes of the others survive. */
export const changeOf = (before: UserForm, after: UserForm): UserChange => ({
  ...(after.displayName !== before.displayName && { displayName: after.displayName }),
  ...(after.email !== before.email && { email: after.email }),
  ...(after.admin !== before.admin && { admin: after.admin }),
  attributes: changedAttributes(before.attributes, after.attributes),
  addRoles: after.roles.filter((role) => !before.roles.includes(role)),
  removeRoles: before.roles.filter((role) => !after.roles.includes(role)),
});

/** Suggests a user name: the local part of the email address, or else the display name. */
export const suggestName = ({ email, displayName }: UserForm) =>
  (email.split('@')[0] || displayName)
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}._-]+/gu, '.')
    .replace(/^[._-]+|\.+$/g, '');

/** Returns whether and how the user can sign in. `until` is the expiry of a usable invitation. */
export function statusOf(user: User, now: number): { label: string; tone: string; until?: number } {
  const expires = user.invitationExpiresEpochMillis;
  const link = expires != null && expires > now ? { until: expires } : undefined;
  if (user.disabled) return { label: 'disabled', tone: 'bad' };
  if (user.singleSignOn) return { label: 'single sign-on', tone: 'ok' };
  if (user.tokens > 0) return { label: 'active', tone: 'ok', ...link };
  if (link) return { label: 'invited', tone: 'accent', ...link };
  return expires == null ? { label: 'no token', tone: '' } : { label: 'invitation expired', tone: 'warn' };
}

/** Returns the changes of a user that need confirmation, without those that the server would refuse. */
export function confirmationsFor(user: User, isSelf: boolean): Confirmation[] {
  const { name } = user;
  const admin = user.admin || user.groupAdmin;
  const stopped = `All tokens, browser sessions and invitation links of ${name} stop working.`;
  const issued = admin ? ' So do the tokens of the users that this administrator invited.' : '';
  const revoked = admin
    ? `${stopped} So do the tokens that ${name} created for others. Users who accepted an invitation keep their access, and this page marks them for review.`
    : stopped;
  const invitation: Confirmation = {
    title: `Revoke the invitation of ${name}?`,
    text: 'The link stops working. The user remains, and you can create a new link.',
    verb: 'Revoke invitation',
    run: () => revokeInvitation(name),
  };
  const revoke: Confirmation = {
    title: `Revoke the tokens and sessions of ${name}?`,
    text: `${stopped}${issued} The user needs ${user.singleSignOn ? 'to sign in again' : 'a new link to sign in'}.`,
    verb: 'Revoke tokens and sessions',
    run: () => revokeUserTokens(name),
  };
  const disable: Confirmation = {
    title: `Disable ${name}?`,
    text: `${revoked} The user's schedules, reports and embedded dashboards stop until you enable the user again. Content and roles are kept.`,
    verb: 'Disable',
    run: () => changeUser(name, { disabled: true }),
  };
  const enable: Confirmation = {
    title: `Enable ${name}?`,
    text: `The user's roles apply again.${user.singleSignOn ? '' : ' Create a new sign-in link afterwards.'}`,
    verb: 'Enable',
    run: () => changeUser(name, { disabled: false }),
  };
  const remove: Confirmation = {
    title: `Remove ${name}?`,
    text: `${revoked} Dashboards and notebooks remain, but a new user of this name inherits nothing.${user.singleSignOn ? ' The next single sign-on creates a new user; disable the user to prevent that.' : ''}`,
    verb: 'Remove',
    typedName: name,
    run: () => deleteUser(name),
  };
  return [
    ...(user.invitationExpiresEpochMillis == null ? [] : [invitation]),
    ...(isSelf || user.builtIn ? [] : user.disabled ? [enable, revoke, remove] : [revoke, disable, remove]),
  ];
}
