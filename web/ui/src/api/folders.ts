import { call } from './client.ts';
import type { SharingGrant, SharingRecipient } from './sharing.ts';

export interface FolderSharing {
  path: string;
  restricted: boolean;
  lists: { path: string; recipients: SharingRecipient[] }[];
  editable: boolean;
}

const request = call as <T>(operation: string, args: object) => Promise<T>;

export const listFolders = () => request<string[]>('GET /folders', {});
export const loadFolderSharing = (path: string) =>
  request<FolderSharing>('GET /folders/sharing', { query: { path } });
export const saveFolderSharing = (path: string, grants: SharingGrant[]) =>
  request<FolderSharing>('PUT /folders/sharing', { query: { path }, body: { grants } });
export const deleteFolderSharing = (path: string) =>
  request<FolderSharing>('DELETE /folders/sharing', { query: { path } });
