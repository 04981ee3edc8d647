import { call } from './client.ts';

/** A managed object, or a draft of one. */
export interface DraftTarget {
  kind: 'dashboard' | 'model' | 'notebook' | 'report';
  slug: string;
}

/** A file that declares resources, with its path from the repository's root. */
export interface SourceFile {
  path: string;
  text: string;
}

const post = call as <T>(operation: string, args: object) => Promise<T>;

export const openDraft = (path: DraftTarget) =>
  post<{ slug: string }>('POST /drafts/{kind}/{slug}', { path });
export const createPatch = (path: DraftTarget, file: SourceFile | null) =>
  post<{ path: string; patch: string }>('POST /drafts/{kind}/{slug}/patch', { path, body: { file } });
export const proposeChange = (path: DraftTarget, message: string) =>
  post<{ branch: string; commit: string }>('POST /drafts/{kind}/{slug}/proposals', {
    path,
    body: { message },
  });
