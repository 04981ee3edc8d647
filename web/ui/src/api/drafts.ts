import { call } from './client.ts';
import type { SourceFile } from './schema.ts';

/** A managed object, or a draft of one. */
export interface DraftTarget {
  kind: 'dashboard' | 'model' | 'notebook' | 'report';
  slug: string;
}

export type { SourceFile };

export const openDraft = (path: DraftTarget) => call('POST /drafts/{kind}/{slug}', { path });
export const createPatch = (path: DraftTarget, file: SourceFile | null) =>
  call('POST /drafts/{kind}/{slug}/patch', { path, body: { file } });
export const proposeChange = (path: DraftTarget, message: string) =>
  call('POST /drafts/{kind}/{slug}/proposals', {
    path,
    body: { message },
  });
