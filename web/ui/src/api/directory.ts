import { call } from './client.ts';

export type { DirectoryResponse as Directory, DirectoryRole, DirectoryUser } from './schema.ts';

/** Searches the names of users and roles. Every signed-in user may call it. */
export const searchDirectory = (q: string, signal?: AbortSignal) =>
  call('GET /directory', { query: { q }, signal });
