import { parseValues } from '../../api/exactJson.ts';
import type { MarkColumn } from '../../api/schema.ts';
import type { ChartSpec, DashboardResponse } from '../../api/types.ts';

// This module runs before React has loaded, so it must not import it.

export type { MarkColumn };

/** A mark of a chart, identified by the cells of its dimensions. */
export interface Mark {
  values: Record<string, string | number | boolean | null>;
  /** The dimensions in which the mark is Other. */
  other?: string[];
}

/** A mark by which the user filters the other charts. */
export interface CrossFilter {
  chart: string;
  mark: Mark;
}

/** The server accepts this many cross-filters. */
export const CROSS_FILTERS_MAX = 10;
export const CROSS_FILTER_PREFIX = 'x.';

/** Returns the result columns that identify a chart's marks; undefined if every column does. */
export function markColumns(
  dashboard: Pick<DashboardResponse, 'marks'>,
  chart: ChartSpec,
): MarkColumn[] | undefined {
  const query = chart.structuredQuery;
  if (!query) return dashboard.marks?.[chart.name]?.columns ?? [];
  const dimensions = query.dimensions ?? [];
  if (query.ungrouped && dimensions.length === 0) return undefined;
  return dimensions.map(({ name, field, grain, binWidth }) => ({ name: name ?? field, grain, binWidth }));
}

export const markFields = (mark: Mark) => [...Object.keys(mark.values), ...(mark.other ?? [])];

export const isSameName = (a: string, b: string) => a.toLowerCase() === b.toLowerCase();

/** Whether a mark has a value for a result column. */
export const namesColumn = (mark: Mark, column: string) =>
  Object.keys(mark.values).some((name) => isSameName(name, column));

const isScalar = (value: unknown) => value === null || typeof value !== 'object';

/** Parses a mark from the URL; undefined if the text is not a mark of these columns. */
export function parseMark(text: string, columns: MarkColumn[] | undefined): Mark | undefined {
  try {
    const { values, other = [] } = parseValues(text) as Mark;
    const mark = { values, ...(other.length > 0 && { other: other.map(String) }) };
    const fields = markFields(mark);
    const known = fields.every((field) => columns?.some(({ name }) => name === field) ?? true);
    return fields.length > 0 && known && Object.values(values).every(isScalar) ? mark : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the URL parameters with the cross-filter of one chart replaced or removed. */
export function writeCrossFilter(search: URLSearchParams, chart: string, mark: Mark | undefined) {
  const next = new URLSearchParams(search);
  if (mark) next.set(CROSS_FILTER_PREFIX + chart, JSON.stringify(mark));
  else next.delete(CROSS_FILTER_PREFIX + chart);
  return next;
}

export const isSameMark = (a: Mark | undefined, b: Mark | undefined) =>
  JSON.stringify(a) === JSON.stringify(b);
