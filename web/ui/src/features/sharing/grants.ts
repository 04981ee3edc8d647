import type { SharingGrant } from '../../api/sharing.ts';

/** Identifies the user or role of a grant. A user and a role can have the same name. */
export const keyOf = ({ user, role }: SharingGrant) => (user ? `user/${user}` : `role/${role}`);

/** Names the user or role of a grant in a sentence or label. */
export const labelOf = ({ user, role }: SharingGrant) => user ?? `the role ${role}`;
