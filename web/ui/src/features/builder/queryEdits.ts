import type { QueryDimension, QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import type { Aggregate } from '../structured-query/fields.ts';
import { freeName, patched, replaced } from '../structured-query/patch.ts';
import {
  type Calculation,
  dimensionName,
  GRAINS,
  measureName,
  outputNames,
  plainMeasures,
} from './outputs.ts';

const AGGREGATE_NAMES: Partial<Record<Aggregate, string>> = { CountDistinct: 'distinct' };
const CALCULATION_NAMES: Record<Calculation, string> = {
  Share: 'share',
  RunningTotal: 'running',
  MovingAverage: 'moving_average',
  PreviousPeriod: 'previous',
  Change: 'change',
  PercentChange: 'percent_change',
};

function namedDimension(dimension: QueryDimension, taken: string[]): QueryDimension {
  const { field, grain } = dimension;
  const name = freeName(grain ? GRAINS[grain].toLowerCase().replaceAll(' ', '_') : field, taken);
  return patched(dimension, { name: name === field ? undefined : name });
}

function namedMeasure(given: QueryMeasure, taken: string[]): QueryMeasure {
  const { aggregate = 'Count', field, measure, calculation } = given;
  const parts = [
    calculation && CALCULATION_NAMES[calculation],
    measure ?? AGGREGATE_NAMES[aggregate] ?? aggregate.toLowerCase(),
    field?.replaceAll('.', '_'),
  ];
  const name = freeName(parts.filter(Boolean).join('_'), taken);
  const unnamed = patched(given, { name: undefined });
  return name === measureName(unnamed) ? unnamed : { ...unnamed, name };
}

/** Follows a renamed output in all references, and drops the references that are no longer valid. */
export function withValidReferences(query: StructuredQuery, from?: string, to?: string): StructuredQuery {
  const among = (names: string[]) => (reference: string | undefined) =>
    names.find((name) => name === (reference !== undefined && reference === from ? to : reference));
  const [output, measure] = [among(outputNames(query)), among(plainMeasures(query))];
  const dimension = among((query.dimensions ?? []).map(dimensionName));
  const dimensions = (names: string[] | undefined) => names?.flatMap((name) => dimension(name) ?? []);
  const canRank = (query.measures ?? []).length > 0;
  return patched(query, {
    dimensions: query.dimensions?.map((d) =>
      patched(d, { top: d.top && canRank ? patched(d.top, { by: measure(d.top.by) }) : undefined }),
    ),
    measures: query.measures?.map((m) => patched(m, { within: dimensions(m.within) })),
    filters: query.filters?.flatMap((filter) => {
      const name = measure(filter.measure);
      return filter.measure === undefined ? [filter] : name ? [{ ...filter, measure: name }] : [];
    }),
    sort: query.sort?.flatMap((sort) => {
      const [by, total] = [output(sort.by), measure(sort.total)];
      return by && (total || !sort.total) ? [patched(sort, { by, total })] : [];
    }),
    totals: query.totals && patched(query.totals, { columns: dimensions(query.totals.columns) }),
  });
}

/** Replaces, appends or (with null) removes a dimension. It is named anew if its field or grain changes. */
export function withDimension(
  query: StructuredQuery,
  index: number,
  next: QueryDimension | null,
): StructuredQuery {
  const list = query.dimensions ?? [];
  const old = list[index];
  const from = old && dimensionName(old);
  const isSame = old?.field === next?.field && old?.grain === next?.grain;
  const taken = outputNames(query).filter((name) => name !== from);
  const named = next && !isSame ? namedDimension(next, taken) : next;
  const dimensions = old || !named ? replaced(list, index, named) : [...list, named];
  return withValidReferences({ ...query, dimensions }, from, named ? dimensionName(named) : undefined);
}

/** Replaces, appends or (with null) removes a measure. It is named anew if its meaning changes. */
export function withMeasure(
  query: StructuredQuery,
  index: number,
  next: QueryMeasure | null,
): StructuredQuery {
  const list = query.measures ?? [];
  const old = list[index];
  const from = old && measureName(old);
  const isSame = (['aggregate', 'field', 'measure', 'calculation'] as const).every(
    (key) => old?.[key] === next?.[key],
  );
  const taken = outputNames(query).filter((name) => name !== from);
  const named = next && !isSame ? namedMeasure(next, taken) : next;
  const measures = old || !named ? replaced(list, index, named) : [...list, named];
  return withValidReferences({ ...query, measures }, from, named ? measureName(named) : undefined);
}

export const addDimension = (query: StructuredQuery, dimension: QueryDimension) =>
  withDimension(query, query.dimensions?.length ?? 0, dimension);

export const addMeasure = (query: StructuredQuery, measure: QueryMeasure) =>
  withMeasure(query, query.measures?.length ?? 0, measure);

/** Replaces all dimensions and measures. The source and the filters on fields stay. */
export function withOutputs(
  { table, model, filters }: StructuredQuery,
  dimensions: QueryDimension[],
  measures: QueryMeasure[],
): StructuredQuery {
  const empty = patched<StructuredQuery>({}, { table, model, filters: filters?.filter((f) => !f.measure) });
  return measures.reduce(addMeasure, dimensions.reduce(addDimension, empty));
}
