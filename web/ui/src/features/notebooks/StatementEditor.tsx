import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useContext, useMemo } from 'react';
import type { WeirError } from '../../api/client.ts';
import { loadCatalog } from '../../api/index.ts';
import type { Catalog } from '../../api/types.ts';
import { BoundNotebook } from './boundNotebook.ts';
import { CellEditor } from './CellEditor.tsx';
import type { Point } from './CodeEditor.tsx';
import type { CellProps } from './cellProps.ts';
import { resultOf } from './results.ts';

/** The SQL editor of a cell. Completes catalog tables and the query cells above. */
export function StatementEditor(
  props: CellProps & { editing: { point: Point | null }; error: WeirError | null },
) {
  const { slug, cell, actions } = props;
  const client = useQueryClient();
  const bound = useContext(BoundNotebook);
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog }).data;
  const at = bound?.cells.findIndex((each) => each.name === cell.name) ?? 0;
  const above = (bound?.cells ?? []).slice(0, at).filter((each) => each.type === 'Query');
  const names = above.map((each) => each.name).join();
  const namespace = bound?.namespace ?? 'default';
  const known = useMemo(() => {
    const tables = names
      .split(',')
      .filter(Boolean)
      .map((name) => ({
        name: name.replaceAll('-', '_'),
        kind: 'VIEW' as const,
        columns: (resultOf(client, slug, name)?.columns ?? []).map((c) => ({ ...c, key: false })),
      }));
    return catalog && { ...catalog, namespaces: withTables(catalog, namespace, tables) };
  }, [catalog, client, names, namespace, slug]);
  const cellResult = (table: string) => {
    const name = table.replaceAll('_', '-');
    const result = above.some((each) => each.name === name) ? resultOf(client, slug, name) : undefined;
    const { truncated, rowsReturned = 0 } = result?.status.stats ?? {};
    return result && { ...result, truncated: truncated || rowsReturned > result.rows.length };
  };
  const scope = { client, catalog, namespace, cluster: bound?.computeClusterRef?.name ?? null, cellResult };
  return (
    <CellEditor
      kind="Query"
      {...props}
      label={`SQL of ${cell.name}`}
      catalog={known}
      scope={scope}
      onRun={actions.run}
    />
  );
}

const withTables = ({ namespaces }: Catalog, home: string, tables: Catalog['namespaces'][number]['tables']) =>
  namespaces.map((item) => (item.name === home ? { ...item, tables: [...tables, ...item.tables] } : item));
