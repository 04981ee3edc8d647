import type { QueryDimension, QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import type { ResultColumn } from '../../api/types.ts';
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

const words = (name: string) => name.replaceAll(/[_.]/g, ' ');

const SUBJECTS: Record<Aggregate, string> = {
  Count: 'count of',
  CountDistinct: 'distinct',
  Sum: 'sum of',
  Average: 'average',
  Median: 'median',
  Min: 'lowest',
  Max: 'highest',
  P25: 'first quartile of',
  P75: 'third quartile of',
  P90: 'p90 of',
};

const PREFIXES: Record<Calculation, string> = {
  Share: 'share of',
  RunningTotal: 'running total of',
  MovingAverage: 'moving average of',
  PreviousPeriod: 'previous',
  Change: 'change of',
  PercentChange: '% change of',
};

/** Generates a chart title. */
export function titleOf({
  table,
  model,
  dimensions = [],
  measures = [],
  ungrouped,
}: StructuredQuery): string {
  const rows = words((table ?? model ?? '').split(/[.~]/).at(-1) ?? '').replaceAll('-', ' ');
  const subject = ({ measure, aggregate = 'Count', field, calculation }: QueryMeasure) => {
    const plain = measure
      ? words(measure)
      : field
        ? `${SUBJECTS[aggregate]} ${words(field).toLowerCase()}`
        : rows;
    return calculation ? `${PREFIXES[calculation]} ${plain}` : plain;
  };
  // The five measures of a box plot are named by their common column.
  const common =
    measures.length > 2 && measures.every((m) => m.field === measures[0]?.field) && measures[0]?.field;
  const subjects = common ? words(common) : measures.map(subject).join(', ');
  const by = dimensions.map(({ field, grain }) => (grain ? GRAINS[grain].toLowerCase() : words(field)));
  const title = `${subjects || rows}${by.length > 0 && !ungrouped ? ` by ${by.join(' and ')}` : ''}`;
  return (title.charAt(0).toUpperCase() + title.slice(1)).slice(0, TITLE_MAX);
}

export const TITLE_MAX = 200;

/** Whether the builder generated a title, so that it follows the query. Earlier versions wrote "mean". */
export const isGeneratedTitle = (title: string | undefined, query: StructuredQuery | undefined) => {
  const normal = (text: string) => text.toLowerCase().replaceAll('mean ', 'average ');
  return !title || (query !== undefined && normal(title) === normal(titleOf(query)));
};
