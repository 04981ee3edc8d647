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

export type SharedKind = 'dashboard' | 'notebook' | 'model' | 'query' | 'list';

export const loadSharing = (kind: SharedKind, slug: string) =>
  kind === 'list'
    ? call('GET /lists/{id}/sharing', { path: { id: slug } })
    : call('GET /sharing/{kind}/{slug}', { path: { kind, slug } });
export const saveSharing = (kind: SharedKind, slug: string, body: SharingRequest) =>
  kind === 'list'
    ? call('PUT /lists/{id}/sharing', { path: { id: slug }, body })
    : call('PUT /sharing/{kind}/{slug}', { path: { kind, slug }, body });

export const listTrash = () => call('GET /trash', {});
export const moveToTrash = (body: TrashRequest) => call('POST /trash', { body });
export const restoreFromTrash = (id: string) => call('POST /trash/{id}/restore', { path: { id } });
export const deleteFromTrash = (id: string) => call('DELETE /trash/{id}', { path: { id } });
