import type { EffectiveCalendar } from '../../api/calendar.ts';
import type { ChartSpec, DashboardResponse, FilterSpec } from '../../api/types.ts';
import { capitalized } from '../../ui/labels.ts';
import { asPeriod, type Period } from '../../ui/periods.ts';
import { grainOfChart, grainsOf } from '../dashboard-model/grainSwitch.ts';
import { type Choices, isSet } from '../filters/choice.ts';
import { CROSS_FILTER_PREFIX, CROSS_FILTERS_MAX, type CrossFilter, markColumns, parseMark } from './marks.ts';
import { choicesFor, readUrlState, type UrlState } from './urlState.ts';

// This module runs before React has loaded, so it must not import it.

/** The user's selections on a dashboard. Without the optional fields, it has only filter values. */
export interface View {
  choices: Choices;
  asOf: string | null;
  filters?: FilterSpec[];
  sources?: UrlState['sources'];
  crossFilters?: CrossFilter[];
  /** Replaces the calendar grain of the charts; null for their own. */
  grain?: Period | null;
  calendar?: EffectiveCalendar;
}

/** Reads the user's selections from the URL. Invalid parameters are ignored and reported. */
export function readView(dashboard: DashboardResponse, search: URLSearchParams): Required<View> & UrlState {
  const { filters = [], charts } = dashboard.resource.spec;
  const state = readUrlState(filters, search);
  const crossFilters: CrossFilter[] = [];
  for (const key of new Set(search.keys())) {
    if (!key.startsWith(CROSS_FILTER_PREFIX)) continue;
    const name = key.slice(CROSS_FILTER_PREFIX.length);
    const chart = charts.find((candidate) => candidate.name === name);
    const mark = chart && parseMark(search.get(key) ?? '', markColumns(dashboard, chart));
    if (mark && crossFilters.length < CROSS_FILTERS_MAX) crossFilters.push({ chart: name, mark });
    else {
      state.invalidKeys.push(key);
      state.problems.push(`The selection in the chart “${chart?.title ?? name}” cannot be applied.`);
    }
  }
  const asked = search.get('grain');
  const grain = (asked && grainsOf(charts).length > 0 && asPeriod(capitalized(asked))) || null;
  if (asked && !grain) {
    state.invalidKeys.push('grain');
    state.problems.push(`The charts cannot be grouped by “${asked}”.`);
  }
  return { ...state, filters, crossFilters, grain, calendar: dashboard.calendar };
}

/** Returns the filters that a chart does not ignore. */
const filtersOf = (chart: ChartSpec, { filters = [] }: View) =>
  filters.filter(({ name }) => !chart.ignoreFilters?.includes(name));

/** Returns the required filters of a chart. */
export const requiredFilters = (chart: ChartSpec, view: View) =>
  filtersOf(chart, view).filter((filter) => filter.required);

/** Returns the required filters without a value. The server would refuse the chart's query. */
export const missingFilters = (chart: ChartSpec, view: View) =>
  requiredFilters(chart, view).filter(({ name }) => !isSet(view.choices[name]));

/** Returns the part of a request that selects a chart's rows. A chart is not filtered by its own marks. */
export function requestOf(chart: ChartSpec, view: View) {
  const filters = choicesFor(view.choices, chart.ignoreFilters, view);
  for (const { name, required } of filtersOf(chart, view)) {
    if (view.sources?.[name] === chart.name && chart.crossFilter?.filter === name && !required)
      filters[name] = {};
  }
  const crossFilters = (view.crossFilters ?? []).filter((crossFilter) => crossFilter.chart !== chart.name);
  // The mark of a cross-filter stands for a period of the grain too.
  const grain = (crossFilters.length > 0 || grainOfChart(chart)) && view.grain;
  return {
    filters,
    ...(crossFilters.length > 0 && { crossFilters }),
    ...(view.asOf && { asOf: view.asOf }),
    ...(grain && { grain }),
  };
}

export type ViewRequest = ReturnType<typeof requestOf>;

/** Whether a request restricts any rows. */
export const isFiltered = ({ filters, crossFilters }: ViewRequest) =>
  crossFilters !== undefined || Object.values(filters).some(isSet);
