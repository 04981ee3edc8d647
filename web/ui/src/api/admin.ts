import { call } from './client.ts';
import type {
  ConnectionRequest,
  NewUserRequest,
  Operations,
  RoleRequest,
  TokenRequest,
  UserChange,
  ViewAsRequest,
} from './schema.ts';

export type {
  AuditItem,
  ConnectionProperties,
  ConnectionRequest,
  ConnectionResponse as Connection,
  ConnectionTest,
  GrantCheck,
  GrantEntry as Grant,
  GuestEntry,
  NewInvitationResponse as NewInvitation,
  NewTokenResponse as NewToken,
  OpenBaseTable,
  RoleRequest,
  RoleResponse as Role,
  TokenResponse as Token,
  UserChange,
  UserResponse as User,
  ViewAsRequest,
  ViewAsStatus,
} from './schema.ts';

export const listUsers = () => call('GET /users', {});
export const createUser = (body: NewUserRequest) => call('POST /users', { body });
export const changeUser = (name: string, body: UserChange) =>
  call('PATCH /users/{name}', { path: { name }, body });
export const deleteUser = (name: string) => call('DELETE /users/{name}', { path: { name } });
export const revokeUserTokens = (name: string) => call('DELETE /users/{name}/tokens', { path: { name } });

export const createInvitation = (name: string, lifetimeSeconds: number, mail: boolean) =>
  call('POST /users/{name}/invitation', { path: { name }, body: { lifetimeSeconds, mail } });
export const revokeInvitation = (name: string) => call('DELETE /users/{name}/invitation', { path: { name } });
export const previewInvitation = (secret: string) => call('POST /invitations/preview', { body: { secret } });
export const acceptInvitation = (secret: string) => call('POST /invitations/accept', { body: { secret } });

export const listTokens = () => call('GET /tokens', {});
export const createToken = (body: TokenRequest) => call('POST /tokens', { body });
export const revokeToken = (id: string) => call('DELETE /tokens/{id}', { path: { id } });

export const loadRole = (name: string) => call('GET /roles/{name}', { path: { name } });
/** Replaces the given version of a role, or creates the role if `version` is 0. */
export const saveRole = (name: string, body: RoleRequest, version: number) =>
  call('PUT /roles/{name}', { path: { name }, body, version });
export const checkRole = (name: string, body: RoleRequest, signal?: AbortSignal) =>
  call('POST /roles/{name}/check', { path: { name }, body, signal });
export const deleteRole = (name: string) => call('DELETE /roles/{name}', { path: { name } });

export const startViewAs = (body: ViewAsRequest) => call('PUT /session/view-as', { body });
export const exitViewAs = () => call('DELETE /session/view-as', {});

export type AuditQuery = NonNullable<Operations['GET /audit']['query']>;
export const listAudit = (query: AuditQuery, signal?: AbortSignal) => call('GET /audit', { query, signal });

export const listAllGuests = () => call('GET /guests', {});
export const revokeGuest = (slug: string, id: string) =>
  call('DELETE /dashboards/{slug}/guests/{id}', { path: { slug, id } });

export const listConnections = () => call('GET /connections', {});
export const saveConnection = (name: string, body: ConnectionRequest, isNew: boolean) =>
  call('PUT /connections/{name}', { path: { name }, body, version: isNew ? 0 : undefined });
/** Reaches a database without storing the settings. */
export const checkConnection = (name: string, body: ConnectionRequest) =>
  call('POST /connections/{name}/check', { path: { name }, body });
/** Reaches the database of a stored connection, and refreshes its tables in the catalog. */
export const testConnection = (name: string) => call('POST /connections/{name}/test', { path: { name } });
export const deleteConnection = (name: string) => call('DELETE /connections/{name}', { path: { name } });
