import { useQuery } from '@tanstack/react-query';
import type { Catalog } from '../../api/types.ts';
import { loadUploadTargets, type UploadTargets } from '../../api/uploads.ts';
import type { Target } from './plan.ts';

const DEFAULT_NAMESPACE = 'default';

/** Loads the destinations that the user may load into. It is invalidated together with the catalog. */
export const useUploadTargets = () =>
  useQuery({ queryKey: ['catalog', 'upload-targets'], queryFn: loadUploadTargets });

export const canUpload = ({ namespaces, tables }: UploadTargets) => namespaces.length + tables.length > 0;

/** Returns the tables that the user may append to, by namespace. */
export function writableTables(catalog: Catalog, targets: UploadTargets) {
  const writable = new Set(targets.tables);
  return catalog.namespaces
    .map(({ name, tables }) => ({
      name,
      tables: tables.filter((each) => writable.has(`${name}.${each.name}`)),
    }))
    .filter(({ tables }) => tables.length > 0);
}

/** Returns a new table in the preferred namespace, or in another one if the user may not create it there. */
export function newTableIn(
  { namespaces }: UploadTargets,
  preferred: string | undefined,
  name: string,
): Target {
  const allowed = [preferred, DEFAULT_NAMESPACE].find((each) => each && namespaces.includes(each));
  return { namespace: allowed ?? namespaces[0] ?? DEFAULT_NAMESPACE, name, columns: null };
}

/**
 * Chooses the open table, else a new table. A user who may create none gets the table with the proposed name,
 * or else, for a single file, the first table that the user may append to.
 */
export function defaultTarget(
  catalog: Catalog,
  targets: UploadTargets,
  open: { namespace: string | undefined; table: string | undefined; proposed: string; queue?: string },
): Target {
  const existing: Target[] = writableTables(catalog, targets).flatMap(({ name: namespace, tables }) =>
    tables.map(({ name, columns }) => ({ namespace, name, columns: columns.map((column) => column.name) })),
  );
  const named = existing.filter(({ name }) => name.toLowerCase() === open.proposed.toLowerCase());
  const fallback =
    named.find(({ namespace }) => namespace === open.namespace) ??
    named[0] ??
    (open.queue ? undefined : existing[0]);
  return (
    existing.find(({ namespace, name }) => namespace === open.namespace && name === open.table) ??
    (targets.namespaces.length === 0 ? fallback : undefined) ??
    newTableIn(targets, open.namespace, open.proposed)
  );
}
