import type { QueryDimension, StructuredQuery } from '../../api/structured.ts';
import { toTime, typeKind } from '../../ui/format.ts';
import type { Field } from '../structured-query/fields.ts';
import { isCoordinate, LATITUDE, LONGITUDE } from './geography.ts';
import type { Grain } from './outputs.ts';
import { withOutputs } from './queryEdits.ts';
import type { SourceFields } from './source.ts';

const DAY_MILLIS = 86_400_000;
/**
 * The default time grain for data that spans up to the given number of days. The limits give a chart about a
 * hundred points.
 */
const GRAIN_BY_DAYS: [number, Grain][] = [
  [3, 'Hour'],
  [120, 'Day'],
  [800, 'Week'],
  [4000, 'Month'],
];
/** The approximate number of bins for a numeric range. */
const BINS = 20;
/** The number of columns with which a table of individual rows starts. */
const COLUMNS_SHOWN = 8;

function grainFor({ min, max }: Field): Grain {
  const [from, to] = [toTime(min), toTime(max)];
  if (from === null || to === null) return 'Month';
  return GRAIN_BY_DAYS.find(([most]) => (to - from) / DAY_MILLIS <= most)?.[1] ?? 'Year';
}

/** Returns a round bin width for a numeric field; undefined if its values need no bins. */
export function binWidthFor({ name, min, max }: Field): number | undefined {
  const range = min != null && max != null ? Number(max) - Number(min) : 0;
  if (isCoordinate(name) || !Number.isFinite(range) || range <= BINS * 2) return undefined;
  const rough = range / BINS;
  const power = 10 ** Math.floor(Math.log10(rough));
  return Number((([1, 2, 5, 10].find((factor) => factor * power >= rough) ?? 10) * power).toPrecision(1));
}

/** Returns a dimension for a field, with a grain or bin width that suits its value range. */
export function dimensionFor(field: Field): QueryDimension {
  const kind = typeKind(field.type);
  if (kind === 'time') return { field: field.name, grain: grainFor(field) };
  const binWidth = kind === 'number' ? binWidthFor(field) : undefined;
  return { field: field.name, ...(binWidth && { binWidth }) };
}

const IDENTIFIER = /(^|[_.\p{Ll}])(ID|Id)$|(^|[_.])id$/u;

/** Whether a field is likely to make a useful dimension. */
export const isDescriptive = (field: Field) => !field.key && !field.hidden && !IDENTIFIER.test(field.name);

const isCategory = (field: Field) =>
  !field.key && !field.hidden && ['text', 'boolean'].includes(typeKind(field.type));
const isTime = (field: Field) => !field.key && !field.hidden && typeKind(field.type) === 'time';

/** Returns the query of individual rows with the given fields. */
const rowsQuery = (query: StructuredQuery, fields: Field[]): StructuredQuery => ({
  ...withOutputs(
    query,
    fields.map(({ name }) => ({ field: name })),
    [],
  ),
  ungrouped: true,
});

export const ungroupedQuery = (query: StructuredQuery, fields: Field[]) =>
  rowsQuery(query, fields.filter(({ hidden }) => !hidden).slice(0, COLUMNS_SHOWN));

/** Returns the query of one labeled point per row; null if the source has no coordinates. */
export function pointsQuery(query: StructuredQuery, fields: Field[]): StructuredQuery | null {
  const [latitude, longitude] = [LATITUDE, LONGITUDE].map((pattern) =>
    fields.find((field) => pattern.test(field.name) && typeKind(field.type) === 'number'),
  );
  const label = fields.find((field) => typeKind(field.type) === 'text');
  return latitude && longitude ? rowsQuery(query, [latitude, longitude, ...(label ? [label] : [])]) : null;
}

const timeField = (fields: Field[]) => fields.find((field) => !field.joined && isTime(field));

/** Returns the first named measure, or the row count, over time or else by category. */
export function groupedQuery(query: StructuredQuery, { fields, measures }: SourceFields): StructuredQuery {
  const named = measures.find(({ hidden }) => !hidden);
  const categories = fields.filter(isCategory);
  const field =
    timeField(fields) ??
    categories.find((own) => !own.joined && isDescriptive(own)) ??
    fields.find(isTime) ??
    categories.find(isDescriptive) ??
    categories[0];
  return withOutputs(query, field ? [dimensionFor(field)] : [], [
    named ? { measure: named.name } : { aggregate: 'Count' },
  ]);
}

/** Returns the query with which a new chart starts. */
export const defaultQuery = (query: StructuredQuery, source: SourceFields): StructuredQuery =>
  (query.table && !timeField(source.fields) && pointsQuery(query, source.fields)) ||
  groupedQuery(query, source);
