import { call } from './client.ts';
import type { SharingGrant } from './sharing.ts';

export type { FolderSharing } from './schema.ts';

export const listFolders = () => call('GET /folders', {});
export const loadFolderSharing = (path: string) => call('GET /folders/sharing', { query: { path } });
export const saveFolderSharing = (path: string, grants: SharingGrant[]) =>
  call('PUT /folders/sharing', { query: { path }, body: { grants } });
export const deleteFolderSharing = (path: string) => call('DELETE /folders/sharing', { query: { path } });
