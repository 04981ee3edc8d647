import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { structuredApi } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import type { RenderSpec } from '../charts/data.ts';
import { rowsToRender } from '../charts/rowsToRender.ts';
import { type QueryContext, requestOf } from './context.ts';
import { isPeriod } from './outputs.ts';

const CACHE_MILLIS = 60_000;

/** Runs the query of an unsaved chart whenever it changes. The previous rows remain until new rows arrive. */
export function useChartRows(chart: ChartSpec, context: QueryContext) {
  const request = {
    ...requestOf(chart, context),
    rowsMax: rowsToRender(chart),
    ...(chart.structuredQuery?.dimensions?.some(isPeriod) && { chartType: chart.type }),
  };
  return useQuery({
    queryKey: ['structured', 'rows', request],
    queryFn: ({ signal }) => structuredApi.data(request, signal),
    enabled: chart.structuredQuery !== undefined || !!chart.sql?.trim(),
    placeholderData: (old) => old,
    staleTime: CACHE_MILLIS,
    retry: false,
  });
}

/** Returns the warehouse's calendar, with the fields that a dashboard overrides. */
export function useCalendar(own: QueryContext['calendar']) {
  const inherited = useWarehouseCalendar().data?.calendar;
  return useMemo(() => inherited && { ...inherited, ...own }, [inherited, own]);
}

/** Returns the SQL of a chart's structured query, and the chart with its formats, labels, notices and calendar. */
export function useCompiled(chart: ChartSpec, context: QueryContext) {
  const query = chart.structuredQuery;
  const compiled = useQuery({
    queryKey: ['structured', 'compiled', context, query],
    queryFn: ({ signal }) => structuredApi.compile({ ...context, query }, signal),
    enabled: query !== undefined,
    placeholderData: (old) => (query ? old : undefined),
    staleTime: CACHE_MILLIS,
    retry: false,
  });
  const calendar = useCalendar(context.calendar);
  const spec = useMemo((): RenderSpec => {
    const { sql: _sql, problem: _problem, ...described } = compiled.data ?? {};
    return { ...chart, ...described, calendar };
  }, [chart, compiled.data, calendar]);
  return { compiled, spec };
}
