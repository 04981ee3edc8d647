import type { ChartSpec, NumberFormatSpec } from '../../api/types.ts';
import { withDecimals } from '../../ui/format.ts';
import { capitalized, fieldLabel } from '../../ui/labels.ts';
import { asPeriod } from '../../ui/periods.ts';
import { columnLabels, dimensionColumn } from './columnLabels.ts';
import { columnAt, columnCells, encoded, measureName, type RenderSpec, type ResultData } from './data.ts';

/** Returns the display options of the measure in column `at`. */
export const styleOf = (spec: ChartSpec, data: ResultData, at: number) =>
  spec.display?.measures?.find(({ column }) => columnAt(data, column) === at);

/**
 * Resolves the format of each measure into `formats`, and that of the main measure into `format`. The chart's
 * format replaces a default only for measures of the main measure's kind, so that it cannot turn a share into
 * money.
 */
export function withFormats(spec: RenderSpec, data: ResultData): RenderSpec {
  const e = encoded(spec, data);
  const nameOf = (at: number) => data.columns[at]?.name ?? '';
  const defaultOf = (at: number) => new Map(Object.entries(spec.formats ?? {})).get(nameOf(at));
  const own = Object.keys(spec.format ?? {}).length > 0 ? spec.format : undefined;
  const formatOf = (at: number): NumberFormatSpec | undefined => {
    const preset = defaultOf(at);
    const alike = !preset || preset.kind === defaultOf(e.value)?.kind;
    const format = styleOf(spec, data, at)?.format ?? (alike ? (own ?? preset) : preset);
    // A table chooses the decimal places of all its columns itself.
    return spec.type === 'Table' ? format : (withDecimals(format, columnCells(data, at)) ?? undefined);
  };
  const more = (spec.encoding?.values ?? []).map((name) => columnAt(data, name));
  const measures = [e.value, ...e.y, e.compare, ...more].filter((at) => at >= 0);
  const format = formatOf(e.value);
  const formats = Object.fromEntries(measures.map((at) => [nameOf(at), formatOf(at)]));
  return { ...spec, ...(format && { format }), formats: { ...spec.formats, ...formats } };
}

/** Returns the chart with the format of column `at`. `spec` must come from `withFormats`. */
export function specOf(spec: RenderSpec, data: ResultData, at: number): RenderSpec {
  const name = data.columns[at]?.name ?? '';
  return spec.formats && Object.hasOwn(spec.formats, name)
    ? { ...spec, format: spec.formats[name] ?? {} }
    : spec;
}

/** Adds the labels of the columns, the periods by which the query groups them, and the calendar. */
export function withColumnLabels(spec: RenderSpec, data: ResultData): ResultData {
  const labels = new Map(Object.entries(columnLabels(spec, spec.titles)));
  const grains = new Map(spec.structuredQuery?.dimensions?.map((d) => [dimensionColumn(d), d.grain]));
  const titles = data.columns.map(
    ({ name }, at) => styleOf(spec, data, at)?.title || labels.get(name) || fieldLabel(name, spec.titles),
  );
  return {
    ...data,
    // Columns with the same label would be one series.
    titles: titles.map((title, at) => (titles.indexOf(title) < at ? data.columns[at]?.name : title)),
    periods: data.columns.map(({ name }) => asPeriod(grains.get(name))),
    calendar: spec.calendar,
  };
}

/** Returns the definition of the measure in column `at` of a structured query's result. */
export const measureAt = ({ structuredQuery }: ChartSpec, at: number) =>
  structuredQuery?.measures?.[at - (structuredQuery.dimensions?.length ?? 0)];

/**
 * Returns the column of the measure from which column `at` is calculated: -1 if the result lacks it, and
 * undefined if the column is not that calculation.
 */
function baseOf(spec: ChartSpec, at: number, kind: 'PreviousPeriod' | 'MovingAverage'): number | undefined {
  const { dimensions = [], measures = [] } = spec.structuredQuery ?? {};
  const own = measureAt(spec, at);
  if (own?.calculation !== kind) return undefined;
  const base = measures.findIndex(
    ({ calculation, aggregate, field, measure }) =>
      !calculation && aggregate === own.aggregate && field === own.field && measure === own.measure,
  );
  return base < 0 ? -1 : dimensions.length + base;
}

export const currentPeriodOf = (spec: ChartSpec, at: number) => baseOf(spec, at, 'PreviousPeriod');
export const averagedMeasureOf = (spec: ChartSpec, at: number) => baseOf(spec, at, 'MovingAverage');

/**
 * Names column `at` beside the measure from which it is calculated, which its label need not repeat: `Previous
 * month`.
 */
export function nameBeside(data: ResultData, at: number, base: number): string {
  const [label, prefix] = [measureName(data, at), `${measureName(data, base)}, `];
  return label.startsWith(prefix) ? capitalized(label.slice(prefix.length)) : label;
}
