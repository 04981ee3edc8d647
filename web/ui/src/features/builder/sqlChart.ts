import type { CompiledChart } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { measureName } from './outputs.ts';

/**
 * Returns the changes that turn a structured chart into a chart with SQL; null until its query is compiled.
 * The formats that came from the query become settings of the chart.
 */
export function asSql(chart: ChartSpec, compiled: CompiledChart | undefined): Partial<ChartSpec> | null {
  if (!compiled?.sql) return null;
  const { sql, formats } = compiled;
  const names = (chart.structuredQuery?.measures ?? []).map(measureName);
  if (chart.format?.kind || !names.some((name) => formats[name])) return { sql };
  if (names.length === 1) return { sql, format: { ...formats[names[0] ?? ''], ...chart.format } };
  const measures = names.map((column) => ({
    column,
    format: formats[column],
    ...chart.display?.measures?.find((measure) => measure.column === column),
  }));
  return { sql, display: { ...chart.display, measures } };
}
