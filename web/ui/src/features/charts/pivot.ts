import type { ChartSpec } from '../../api/types.ts';
import { axisValuesOf, keyOf } from './axis.ts';
import { columnAt, encoded, measureName, measureText, type ResultData } from './data.ts';

/** The formatted headers and cells of a pivot table. */
export interface Pivot {
  /** Titles of the row headers. */
  corners: string[];
  columns: { key: string; label: string }[];
  rows: { key: string; labels: string[]; cells: string[] }[];
}

/** Returns the indexes of the columns that form the row headers. */
export function pivotHeaders(spec: ChartSpec, data: ResultData): number[] {
  const { y } = encoded(spec, data);
  return y.length > 0 ? y : [0];
}

/** Returns the indexes of the measure columns: `value`, then `values`. */
export function pivotMeasures(spec: ChartSpec, data: ResultData): number[] {
  const more = (spec.encoding?.values ?? []).map((name) => columnAt(data, name)).filter((at) => at >= 0);
  return [...new Set([encoded(spec, data).value, ...more])];
}

/** Each combination of row headers, in order, with the indexes of its rows in `data`. */
export function pivotRows(spec: ChartSpec, data: ResultData) {
  const headers = pivotHeaders(spec, data).map((at) => {
    const axisValues = axisValuesOf([data], at);
    return {
      at,
      places: axisValues,
      ranks: new Map(axisValues.map((axisValue, rank) => [axisValue.key, rank])),
    };
  });
  const rows = new Map<string, { key: string; ranks: number[]; labels: string[]; members: number[] }>();
  data.rows.forEach((cells, i) => {
    const ranks = headers.map((header) => header.ranks.get(keyOf(data, cells, header.at)) ?? 0);
    const key = ranks.join();
    const labels = ranks.map((rank, level) => headers[level]?.places[rank]?.label ?? '');
    if (!rows.has(key)) rows.set(key, { key, ranks, labels, members: [] });
    rows.get(key)?.members.push(i);
  });
  return [...rows.values()].sort(
    (a, b) => a.ranks.map((rank, level) => rank - (b.ranks[level] ?? 0)).find(Boolean) ?? 0,
  );
}

/**
 * Builds a pivot table with a row per combination of the `y` columns, and a column per value of `x` and
 * measure. `data` must come from `planChart`.
 */
export function pivot(spec: ChartSpec, data: ResultData): Pivot {
  const { x } = encoded(spec, data);
  const measures = pivotMeasures(spec, data);
  const axisValues = axisValuesOf([data], x);
  const columns = axisValues.flatMap(({ key, label }) =>
    measures.map((at) => ({
      key: `${at} ${key}`,
      label: measures.length > 1 ? `${label}: ${measureName(data, at)}` : label,
    })),
  );
  const rows = pivotRows(spec, data).map(({ key, labels, members }) => {
    const byColumn = new Map(members.map((i) => [keyOf(data, data.rows[i] ?? [], x), data.rows[i]]));
    const cells = axisValues.flatMap((axisValue) => {
      const row = byColumn.get(axisValue.key);
      return measures.map((at) => (row ? measureText(spec, row, at) : ''));
    });
    return { key, labels, cells };
  });
  return { corners: pivotHeaders(spec, data).map((at) => measureName(data, at)), columns, rows };
}
