import type { QueryClient } from '@tanstack/react-query';

interface Keys {
  byName: Map<string, string>;
  /** The key of each cell by its ID. Includes removed cells, because undo can restore them. */
  byId: Map<string, string>;
}

const notebooks = new WeakMap<QueryClient, Map<string, Keys>>();

/**
 * Returns the stable key of a cell, used for its cached result and its React components. A renamed cell keeps
 * its key, and a new cell with the old name gets a different one. The initial key is the cell's name, because
 * cells are shown before the shared document provides their IDs.
 */
export const cellKey = (client: QueryClient, slug: string, name: string) =>
  notebooks.get(client)?.get(slug)?.byName.get(name) ?? name;

/** Updates the keys, given the ID of each cell by name. */
export function followCells(client: QueryClient, slug: string, ids: Map<string, string>) {
  const all = notebooks.get(client) ?? new Map<string, Keys>();
  notebooks.set(client, all);
  const { byName: before, byId } = all.get(slug) ?? { byName: new Map(), byId: new Map() };
  const taken = new Set(byId.values());
  const present = new Set([...ids.values()].map((id) => byId.get(id)));
  const byName = new Map<string, string>();
  for (const [name, id] of ids) {
    if (!byId.has(id)) {
      // When the server recreates the document, all cells get new IDs at once.
      const replaced = before.has(name) && !present.has(before.get(name));
      byId.set(id, replaced ? before.get(name) : taken.has(name) ? `${name}#${id}` : name);
    }
    byName.set(name, byId.get(id));
  }
  all.set(slug, { byName, byId });
}
