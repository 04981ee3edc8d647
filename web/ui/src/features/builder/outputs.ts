import type { QueryDimension, QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import type { ResultColumn } from '../../api/types.ts';
import { humanize, type Titles } from '../../ui/labels.ts';
import { columnLabels } from '../charts/columnLabels.ts';
import type { Aggregate, Field } from '../structured-query/fields.ts';
import { type ResultShape, shapeOf } from './kinds.ts';

export type Grain = NonNullable<QueryDimension['grain']>;
export type Calculation = NonNullable<QueryMeasure['calculation']>;

export const GRAINS: Record<Grain, string> = {
  Year: 'Year',
  Quarter: 'Quarter',
  Month: 'Month',
  Week: 'Week',
  Day: 'Day',
  Hour: 'Hour',
  HourOfDay: 'Hour of day',
  Weekday: 'Weekday',
  MonthOfYear: 'Month of year',
};

/** The grains that repeat instead of advancing, with the type of their values. */
const CYCLES: Partial<Record<Grain, string>> = {
  HourOfDay: 'BIGINT',
  Weekday: 'VARCHAR',
  MonthOfYear: 'VARCHAR',
};

export const isCycle = ({ grain }: QueryDimension) => grain !== undefined && grain in CYCLES;
export const isPeriod = (dimension: QueryDimension) => dimension.grain !== undefined && !isCycle(dimension);

export const CALCULATIONS: Record<Calculation, string> = {
  Share: 'Share of total',
  RunningTotal: 'Running total',
  MovingAverage: 'Moving average',
  PreviousPeriod: 'Previous period',
  Change: 'Change from previous period',
  PercentChange: '% change from previous period',
};

/** The name of a dimension's result column. */
export const dimensionName = ({ name, field }: QueryDimension) => name ?? field;

/** The name of a measure's result column. */
export const measureName = ({ name, measure, aggregate = '' as Aggregate, field }: QueryMeasure) =>
  name ?? measure ?? `${aggregate.toLowerCase()}${field ? `_${field}` : ''}`;

export const outputNames = ({ dimensions = [], measures = [] }: StructuredQuery) => [
  ...dimensions.map(dimensionName),
  ...measures.map(measureName),
];

/** Returns a function that labels the result columns of a query. */
export function outputLabels(structuredQuery: StructuredQuery, titles: Titles | undefined) {
  const labels = new Map(Object.entries(columnLabels({ structuredQuery }, titles)));
  return (name: string) => labels.get(name) ?? humanize(name);
}

/** The names of the measures by which a query can filter and rank. */
export const plainMeasures = ({ measures = [] }: StructuredQuery) =>
  measures.filter((measure) => !measure.calculation).map(measureName);

/** Predicts the result columns of a query without running it. */
function columnsOf({ dimensions = [], measures = [] }: StructuredQuery, fields: Field[]): ResultColumn[] {
  const typeOf = (name: string | undefined) => fields.find((field) => field.name === name)?.type ?? 'VARCHAR';
  const dimensionType = ({ field, grain, binWidth }: QueryDimension) =>
    binWidth ? 'DOUBLE' : grain ? (CYCLES[grain] ?? 'TIMESTAMP') : typeOf(field);
  const measureType = ({ aggregate, field }: QueryMeasure) =>
    aggregate === 'Min' || aggregate === 'Max' ? typeOf(field) : 'DOUBLE';
  return [
    ...dimensions.map((d) => ({ name: dimensionName(d), type: dimensionType(d), nullable: true })),
    ...measures.map((m) => ({ name: measureName(m), type: measureType(m), nullable: true })),
  ];
}

export function queryShape(query: StructuredQuery, fields: Field[]): ResultShape {
  const columns = columnsOf(query, fields);
  if (query.ungrouped) return shapeOf(columns);
  const previous = query.measures?.find((measure) => measure.calculation === 'PreviousPeriod');
  return {
    ...shapeOf(columns, (query.dimensions ?? []).map(dimensionName)),
    previous: previous && measureName(previous),
  };
}

/** The periods of a moving average that does not specify them. */
export const WINDOW_DEFAULT = 3;

export const TITLE_MAX = 200;
