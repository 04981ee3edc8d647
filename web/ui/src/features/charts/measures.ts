import type { ChartSpec, NumberFormatSpec } from '../../api/types.ts';
import { columnAt, encoded, type Period, type RenderSpec, type ResultData } from './data.ts';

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
    return styleOf(spec, data, at)?.format ?? (alike ? (own ?? preset) : preset);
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

const PERIODS: Record<string, Period> = { Year: 'year', Quarter: 'quarter', Month: 'month' };

/** Adds the titles of the chart's measures, and the periods by which its query groups. */
export function withColumnLabels(spec: ChartSpec, data: ResultData): ResultData {
  return {
    ...data,
    titles: data.columns.map((_, at) => styleOf(spec, data, at)?.title || undefined),
    periods: (spec.structuredQuery?.dimensions ?? []).map(({ grain }) => PERIODS[grain ?? '']),
  };
}

/**
 * Returns the column of the measure whose previous period is in column `at`: -1 if the result lacks it, and
 * undefined if the column is not a previous period.
 */
export function currentPeriodOf({ structuredQuery }: ChartSpec, at: number): number | undefined {
  const { dimensions = [], measures = [] } = structuredQuery ?? {};
  const previous = measures[at - dimensions.length];
  if (previous?.calculation !== 'PreviousPeriod') return undefined;
  const current = measures.findIndex(
    ({ calculation, aggregate, field, measure }) =>
      !calculation &&
      aggregate === previous.aggregate &&
      field === previous.field &&
      measure === previous.measure,
  );
  return current < 0 ? -1 : dimensions.length + current;
}
