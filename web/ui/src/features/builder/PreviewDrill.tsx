import { useQuery } from '@tanstack/react-query';
import { type StructuredQuery, structuredApi } from '../../api/structured.ts';
import type { DrillPath, DrillTarget } from '../dashboards/drillTarget.ts';
import { MarkDrill, type Selection } from '../dashboards/MarkDrill.tsx';
import { FailureDialog } from '../dashboards/useDownload.tsx';
import type { QueryContext } from './context.ts';
import type { Builder } from './useBuilder.ts';

function targetOf(query: StructuredQuery, context: QueryContext): DrillTarget {
  const resolve = (path: DrillPath, signal?: AbortSignal) =>
    structuredApi.drillQuery({ ...path, chart: { ...context, query } }, signal);
  const requestOf = async (path: DrillPath, signal?: AbortSignal) => ({
    ...context,
    query: (await resolve(path, signal)).query,
  });
  return {
    key: [context, query],
    loadFields: () => structuredApi.fields({ ...context, query }),
    resolve,
    loadRows: async (path, rowsMax, signal) =>
      structuredApi.data({ ...(await requestOf(path, signal)), rowsMax }, signal),
    loadFile: async (path, type, title) => structuredApi.file(type, await requestOf(path), title),
  };
}

interface PreviewDrillProps {
  builder: Builder;
  selection: Selection;
  onClose: () => void;
}

/** The menu of a mark in the builder's preview, and the drills that start from it. */
export function PreviewDrill({ builder, selection, onClose }: PreviewDrillProps) {
  const { structuredQuery: query, sql = '' } = selection.chart;
  const analysis = useQuery({
    queryKey: ['structured', 'from-sql', sql],
    queryFn: ({ signal }) => structuredApi.fromSql(sql, signal),
    enabled: !query,
  });
  if (analysis.error)
    return <FailureDialog title="The mark cannot be explored" error={analysis.error} onClose={onClose} />;
  if (!query && !analysis.data) return null;
  return (
    <MarkDrill
      selection={selection}
      // Without a query, the analysis gives the reason for which each drill is unavailable.
      target={targetOf(query ?? analysis.data?.query ?? {}, builder.context)}
      analysis={query ? undefined : analysis.data?.marks}
      onExplore={(chart) => {
        builder.open(chart);
        onClose();
      }}
      onClose={onClose}
    />
  );
}
