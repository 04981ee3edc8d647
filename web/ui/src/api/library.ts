import { call } from './client.ts';
import type { ContentKind, ListRequest } from './schema.ts';

export type {
  CertificationResponse as Certification,
  ListItem,
  ListRequest,
  ListResponse as ContentList,
} from './schema.ts';

/** An object that can be certified and added to a list. The slug of a table is `namespace.table`. */
export interface ObjectName {
  kind: ContentKind;
  slug: string;
}

export const listCertifications = () => call('GET /certifications', {});
export const certify = ({ kind, slug }: ObjectName, note: string) =>
  call('PUT /certifications/{kind}/{slug}', { path: { kind, slug }, body: { note } });
export const removeCertification = ({ kind, slug }: ObjectName) =>
  call('DELETE /certifications/{kind}/{slug}', { path: { kind, slug } });

export const listLists = () => call('GET /lists', {});
export const loadList = (id: string) => call('GET /lists/{id}', { path: { id } });
export const createList = (body: ListRequest) => call('POST /lists', { body });
export const describeList = (id: string, body: ListRequest) =>
  call('PUT /lists/{id}', { path: { id }, body });
export const deleteList = (id: string) => call('DELETE /lists/{id}', { path: { id } });
export const setListed = (id: string, { kind, slug }: ObjectName, listed: boolean) =>
  call(listed ? 'PUT /lists/{id}/items/{kind}/{slug}' : 'DELETE /lists/{id}/items/{kind}/{slug}', {
    path: { id, kind, slug },
  });
export const moveListItem = (id: string, { kind, slug }: ObjectName, position: number) =>
  call('PUT /lists/{id}/items/{kind}/{slug}/position', { path: { id, kind, slug }, body: { position } });
export const removeHiddenItems = (id: string) => call('DELETE /lists/{id}/hidden-items', { path: { id } });
