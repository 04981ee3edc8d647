import { useCallback, useMemo } from 'react';
import { useSearchParams } from 'wouter';
import type { ChartData, ChartSpec, DashboardResponse, FilterChoice, FilterSpec } from '../../api/types.ts';
import { asPeriod, type Period } from '../../ui/periods.ts';
import type { SelectedMark } from '../charts/mark.ts';
import { grainOfChart } from '../dashboard-model/grainSwitch.ts';
import { isSameChoice, isSet } from '../filters/choice.ts';
import { choiceOfMark } from './crossFilter.ts';
import { CROSS_FILTER_PREFIX, type Mark, markColumns, namesColumn, writeCrossFilter } from './marks.ts';
import { resetChoice, writeChoice } from './urlState.ts';
import { readView } from './view.ts';

/** Returns the user's selections on a dashboard, which live in the URL, and the functions that change them. */
export function useDashboardView(dashboard: DashboardResponse) {
  const [search, setSearch] = useSearchParams();
  const view = useMemo(() => readView(dashboard, search), [dashboard, search]);

  /** Returns the action of a mark in a chart with a `crossFilter`: it sets the filter, or clears it again. */
  const explicitAction = useCallback(
    (chart: ChartSpec, data: ChartData, mark: SelectedMark) => {
      const filter = view.filters.find(({ name }) => name === chart.crossFilter?.filter);
      const field = chart.crossFilter?.field ?? '';
      // The cell of a total or of Other is null, but does not stand for null.
      const hasValue = !chart.structuredQuery || mark.dimensions.some(({ column }) => column === field);
      const next = filter && hasValue ? choiceOfMark(filter, chart, data, mark.row) : undefined;
      if (!filter || !next) return undefined;
      const now = view.choices[filter.name];
      // The only mark that the filter has left counts as selected.
      const selected = isSet(now) && !now?.exclude && (isSameChoice(now, next) || data.rows.length === 1);
      const cleared = (old: URLSearchParams) =>
        filter.required ? resetChoice(old, filter) : writeChoice(old, filter, undefined);
      const toggle = () =>
        setSearch((old) => (selected ? cleared(old) : writeChoice(old, filter, next, chart.name)));
      return { selected, toggle };
    },
    [view, setSearch],
  );

  /** Clears all selected marks. A filter that one of them has set returns to its default. */
  const clearMarks = () => {
    const targets = new Set(dashboard.resource.spec.charts.map((chart) => chart.crossFilter?.filter));
    const crossed = view.filters.filter(
      ({ name, required }) => targets.has(name) && (!required || name in view.sources),
    );
    const withoutFilters = crossed.reduce(resetChoice, search);
    const next = view.crossFilters.reduce(
      (old, { chart }) => writeCrossFilter(old, chart, undefined),
      withoutFilters,
    );
    if (next.toString() !== search.toString()) setSearch(next);
  };

  return {
    view,
    explicitAction,
    clearMarks,
    setChoice: (filter: FilterSpec, choice: FilterChoice | undefined) =>
      setSearch((old) => writeChoice(old, filter, choice)),
    setCrossFilter: (chart: string, mark: Mark | undefined) =>
      setSearch((old) => writeCrossFilter(old, chart, mark)),
    /** A selected period would stand for another period at the new grain, so it is cleared. */
    setGrain: (grain: Period | null) =>
      setSearch((old) => {
        const next = new URLSearchParams(old);
        for (const { chart: name, mark } of view.crossFilters) {
          const chart = dashboard.resource.spec.charts.find((one) => one.name === name);
          const columns = chart && grainOfChart(chart) ? markColumns(dashboard, chart) : [];
          if (columns?.some((column) => asPeriod(column.grain) && namesColumn(mark, column.name)))
            next.delete(CROSS_FILTER_PREFIX + name);
        }
        if (grain) next.set('grain', grain.toLowerCase());
        else next.delete('grain');
        return next;
      }),
    setAsOf: (time: string | null) =>
      setSearch((old) => {
        const next = new URLSearchParams(old);
        next.delete('asof');
        if (time) next.set('asof', time);
        return next;
      }),
  };
}
