import { call } from '../../api/client.ts';
import type { ModelResource } from '../../api/structured.ts';
import { type ModelSpec, namesOf } from './modelSpec.ts';

/** A new name for a part of a stored model, which its charts follow. */
export interface Rename {
  kind: 'measure' | 'join' | 'column';
  from: string;
  to: string;
}

const has = (spec: ModelSpec, kind: Rename['kind'], name: string) => namesOf(spec[`${kind}s`]).includes(name);

export const canRename = (stored: ModelSpec, { kind, from }: Rename) => has(stored, kind, from);

/** Returns the renames from the stored model to the draft, after an edit that may include a rename. */
export function trackRename(renames: Rename[], stored: ModelSpec, draft: ModelSpec, edit?: Rename): Rename[] {
  const same = renames.filter(({ kind }) => kind === edit?.kind);
  const earlier = same.find(({ to }) => to === edit?.from);
  // Another part may have taken over a name that the stored one no longer has.
  const isStored = edit && canRename(stored, edit) && !same.some(({ from }) => from === edit.from);
  const all =
    edit && earlier
      ? renames.map((rename) => (rename === earlier ? { ...earlier, to: edit.to } : rename))
      : [...renames, ...(isStored ? [edit] : [])];
  return all.filter(({ kind, from, to }) => from !== to && has(draft, kind, to));
}

const queryOf = (renames: Rename[]) =>
  renames.length > 0 ? { renames: renames.map(({ kind, from, to }) => `${kind}:${from}:${to}`).join() } : {};

export const loadWarnings = (slug: string, body: ModelResource, renames: Rename[]) =>
  call('POST /models/{slug}/warnings', { path: { slug }, query: queryOf(renames), body });

export const saveModel = (slug: string, body: ModelResource, version: number, renames: Rename[]) =>
  call('PUT /models/{slug}', { path: { slug }, query: queryOf(renames), body, version });
