import type { QueryClient } from '@tanstack/react-query';

interface Keys {
  byName: Map<string, string>;
  /** Includes removed cells, which undo can restore. */
  byId: Map<string, string>;
}

const notebooks = new WeakMap<QueryClient, Map<string, Keys>>();

/**
 * The key of a cell's result and components. It survives a rename, and a new cell does not inherit it with the name.
 * It is the name at first, because cells and results are shown before the document with the ids arrives.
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
