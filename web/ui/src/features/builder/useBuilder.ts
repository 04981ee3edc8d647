import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo } from 'react';
import type { StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { patched } from '../structured-query/patch.ts';
import { useDebounced } from '../structured-query/useDebounced.ts';
import type { QueryContext } from './context.ts';
import { defaultQuery } from './defaults.ts';
import {
  availableKinds,
  chartOf,
  completedDraft,
  type Draft,
  withKind,
  withQuery,
  withSource,
} from './draft.ts';
import { appearanceOf, type ChartKind, KINDS, kindOf, shapeOf, suggestKind } from './kinds.ts';
import { addMeasure } from './queryEdits.ts';
import { NO_FIELDS, sourceRequest } from './source.ts';
import { useChartRows, useCompiled } from './useChartRows.ts';
import { useHistory } from './useHistory.ts';

/** Debounce delay for typed SQL. Changes made with the builder's controls run immediately. */
const TYPING_MILLIS = 500;
/** The properties that are typed, so that consecutive changes form one undo step. */
const TYPED = ['title', 'subtitle', 'sql'];

function withChanges(draft: Draft, changes: Partial<ChartSpec>): Draft {
  const chart = patched(draft.chart, changes);
  const kind = kindOf(chart);
  return { ...draft, chart, chosen: kind && kind !== kindOf(draft.chart) ? kind : draft.chosen };
}

/** Returns the state of the chart builder, which edits either a structured query or SQL. */
export function useBuilder(initial: () => Draft, context: QueryContext) {
  const client = useQueryClient();
  const { value: draft, change: edit, amend, ...history } = useHistory(initial);
  const chart = useMemo(() => chartOf(draft), [draft]);
  const { structuredQuery: query, sql } = draft.chart;
  const isSql = sql !== undefined && !query;
  const found = useQuery({ ...sourceRequest(client, query ?? {}, context), enabled: query !== undefined });
  const source = found.data ?? NO_FIELDS;
  const settledSql = useDebounced(sql ?? '', TYPING_MILLIS);
  const rows = useChartRows({ ...chart, sql: isSql ? settledSql || sql : undefined }, context);
  const { compiled, spec } = useCompiled(chart, context);
  const columns = rows.data?.columns;
  const shape = shapeOf(columns ?? []);

  // For SQL, derive the encoding from the result: initially, and when an encoded column disappears.
  const isSettled = !rows.isPlaceholderData && (!isSql || settledSql === sql);
  const isCurrent = isSql && isSettled;
  const used = Object.values(chart.encoding ?? {}).flat();
  const isEncoded =
    (used.length > 0 || !!draft.chosen) && used.every((name) => columns?.some((c) => c.name === name));
  useEffect(() => {
    if (!isCurrent || !columns || isEncoded) return;
    const now = shapeOf(columns);
    amend((old) => {
      const kind = old.chosen?.fits(now) ? old.chosen : suggestKind(now);
      return { ...old, chart: { ...old.chart, ...appearanceOf(kind, now, old.chart.display) } };
    });
  }, [isCurrent, columns, isEncoded, amend]);

  const loadSource = (reference: StructuredQuery) =>
    client.fetchQuery(sourceRequest(client, reference, context));
  const switching = useMutation({ mutationFn: (run: () => Promise<void>) => run() });

  return {
    ...history,
    /** The valid chart, for the preview and for saving. */
    chart,
    /** The chart as it is rendered. */
    spec,
    hasQuery: query !== undefined || !!sql?.trim(),
    /** The structured query as edited, with its incomplete filters. */
    query,
    isSql,
    hidesTotals: draft.hidesTotals ?? false,
    context,
    /** Whether the rows come from tables and models, which SQL can read too. */
    readsWarehouse: context.sourceSql === undefined,
    source,
    sourceError: switching.error ?? found.error,
    rows,
    /** Whether `rows` belong to the current query. */
    isSettled,
    compiled,
    kind: kindOf(chart),
    kinds: query ? availableKinds(query, source) : KINDS.filter((kind) => kind.fits(shape)),
    change: (changes: Partial<ChartSpec>) =>
      edit(
        (old) => withChanges(old, changes),
        TYPED.find((property) => property in changes),
      ),
    /** Applies a query, together with other changes of the draft or its chart. */
    setQuery: (
      next: StructuredQuery,
      more: Pick<Draft, 'hidesTotals'> = {},
      changes: Partial<ChartSpec> = {},
    ) => edit((old) => withQuery({ ...withChanges(old, changes), ...more }, next, source)),
    chooseKind: (kind: ChartKind) =>
      edit((old) =>
        query
          ? withKind(old, kind, source)
          : { chart: { ...old.chart, ...appearanceOf(kind, shape, old.chart.display) }, chosen: kind },
      ),
    /** Starts over with the default chart of a table or model. */
    chooseSource: (reference: StructuredQuery) =>
      switching.mutate(async () => {
        const fields = await loadSource(reference);
        edit((old) => withSource(old, defaultQuery(reference, fields), fields, source));
      }),
    /** Replaces the query and the appearance. The chart retains its place on a dashboard. */
    open: (next: Partial<ChartSpec>) =>
      switching.mutate(async () => {
        const fields = await loadSource(next.structuredQuery ?? {});
        edit(({ chart: { name, tab, ignoreFilters, filterJoins } }) =>
          completedDraft({ ...next, name, tab, ignoreFilters, filterJoins }, fields),
        );
      }),
    /** Moves the query to a model of the same table, and adds one of the model's measures. */
    adoptModel: (model: string, measure: string | undefined) =>
      switching.mutate(async () => {
        const fields = await loadSource({ model });
        edit((old) => {
          const moved = patched(old.chart.structuredQuery ?? {}, { table: undefined, model });
          return withQuery(old, measure && !moved.ungrouped ? addMeasure(moved, { measure }) : moved, fields);
        });
      }),
    /** Replaces the structured query by SQL. */
    switchToSql: (changes: Partial<ChartSpec>) =>
      edit((old) => ({
        chart: patched(chartOf(old), { ...changes, structuredQuery: undefined }),
        chosen: old.chosen,
      })),
  };
}

export type Builder = ReturnType<typeof useBuilder>;
