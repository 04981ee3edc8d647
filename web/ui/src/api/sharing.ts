import { call } from './client.ts';
import type { SharingRequest, TrashRequest } from './schema.ts';

export type {
  RestoredObject,
  SharingGrant,
  SharingRecipient,
  SharingRequest,
  SharingResponse,
  TrashItem,
  TrashRequest,
} from './schema.ts';

export type SharedKind = 'dashboard' | 'notebook' | 'model' | 'query';

export const loadSharing = (kind: SharedKind, slug: string) =>
  call('GET /sharing/{kind}/{slug}', { path: { kind, slug } });
export const saveSharing = (kind: SharedKind, slug: string, body: SharingRequest) =>
  call('PUT /sharing/{kind}/{slug}', { path: { kind, slug }, body });

export const listTrash = () => call('GET /trash', {});
export const moveToTrash = (body: TrashRequest) => call('POST /trash', { body });
export const restoreFromTrash = (id: string) => call('POST /trash/{id}/restore', { path: { id } });
export const deleteFromTrash = (id: string) => call('DELETE /trash/{id}', { path: { id } });
