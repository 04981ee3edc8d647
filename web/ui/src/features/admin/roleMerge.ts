import type { Grant, RoleRequest } from '../../api/admin.ts';
import { isSame } from '../resources/changes.ts';
import { canonical, capitalized } from './roleDraft.ts';

/** The versions of a role that two administrators edited at the same time. */
export interface Conflict {
  base: RoleRequest;
  mine: RoleRequest;
  theirs: RoleRequest;
}

const grantsOn = (role: RoleRequest, object: string) =>
  role.grants.filter((grant) => grant.object === object).map(canonical);
const objectsOf = (...roles: RoleRequest[]) => [
  ...new Set(roles.flatMap((role) => role.grants.map((grant) => grant.object))),
];
const differ = (a: RoleRequest, b: RoleRequest, object: string) =>
  !isSame(grantsOn(a, object), grantsOn(b, object));
const without = (names: string[], others: string[]) => names.filter((name) => !others.includes(name));

export const describeGrant = ({ privileges, rowFilter, columnMasks }: Grant) =>
  [
    privileges.map(capitalized).join(', '),
    ...(rowFilter ? [`rows where ${rowFilter}`] : []),
    ...Object.entries(columnMasks ?? {}).map(([column, mask]) => `${column} masked as ${mask}`),
  ].join('; ');

export const describeAccess = (role: RoleRequest, object: string) =>
  grantsOn(role, object).map(describeGrant).join(' and ') || 'no access';

/** Describes the differences between two versions, one per line; empty if they are equivalent. */
export const changesBetween = (before: RoleRequest, after: RoleRequest): string[] => [
  ...without(after.members, before.members).map((name) => `Added the member ${name}`),
  ...without(before.members, after.members).map((name) => `Removed the member ${name}`),
  ...objectsOf(before, after)
    .filter((object) => differ(before, after, object))
    .map((object) => `${object}: ${describeAccess(after, object)}`),
];

/** Returns the objects whose grants both versions changed, in different ways. */
export const contestedObjects = ({ base, mine, theirs }: Conflict) =>
  objectsOf(base, mine, theirs).filter(
    (object) => differ(base, mine, object) && differ(base, theirs, object) && differ(mine, theirs, object),
  );

/** Applies my changes to their version, except to the contested objects in `keepTheirs`. */
export function merge({ base, mine, theirs }: Conflict, keepTheirs: string[]): RoleRequest {
  const kept = without(theirs.members, without(base.members, mine.members));
  return {
    members: [...new Set([...kept, ...without(mine.members, base.members)])],
    grants: objectsOf(theirs, mine).flatMap((object) =>
      grantsOn(differ(base, mine, object) && !keepTheirs.includes(object) ? mine : theirs, object),
    ),
  };
}
