import type { QueryDimension, QueryMeasure } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { capitalized, fieldLabel, humanize, inSentence, type Titles } from '../../ui/labels.ts';

const AGGREGATES: Record<NonNullable<QueryMeasure['aggregate']>, string> = {
  Count: 'Count of',
  CountDistinct: 'Distinct',
  Sum: 'Sum of',
  Average: 'Average',
  Median: 'Median',
  Min: 'Lowest',
  Max: 'Highest',
  P25: 'First quartile of',
  P75: 'Third quartile of',
  P90: 'P90 of',
};

/** The periods of a moving average that specifies none. */
const WINDOW_DEFAULT = 3;

/** The prefixes with which the builder names the result of a calculation. */
const CALCULATED = /^(share|running|previous|change|percent_change|moving_average|moving|average)_/;

const snakeCase = (text: string) => text.replace(/(?<=[a-z])(?=[A-Z])|\./g, '_').toLowerCase();
const withoutCounter = (name: string) => snakeCase(name).replace(/_\d+$/, '');

export const dimensionColumn = ({ name, field }: QueryDimension) => name ?? field;

export const measureColumn = ({ name, measure, aggregate = 'Count', field }: QueryMeasure) =>
  name ?? measure ?? `${snakeCase(aggregate)}${field ? `_${field}` : ''}`;

/** Labels a dimension by its grain or field. A name that the author chose takes precedence. */
export function dimensionLabel({ name, field, grain }: QueryDimension, titles?: Titles): string {
  // The grain switch of a dashboard changes the grain, but not the name.
  if (grain && /^(year|quarter|month|week|day|hour)$/.test(name ?? '')) return humanize(grain);
  return name && name !== field ? humanize(name) : fieldLabel(field, titles);
}

/** Whether the name of a measure is one that the builder or the server derives from its definition. */
function hasDerivedName({ name, measure, aggregate = 'Count', field, calculation }: QueryMeasure): boolean {
  if (!name) return true;
  const bases = measure
    ? [measure]
    : [aggregate, 'distinct'].map((word) => (field ? `${word}_${field}` : word));
  const own = [name, calculation ? name.replace(CALCULATED, '') : name];
  return bases.some((base) => own.some((n) => [snakeCase(n), withoutCounter(n)].includes(snakeCase(base))));
}

/**
 * Labels a measure by its definition. A name that the author chose takes precedence.
 *
 * @param grain the calendar grain of the query, if it has one
 */
export function measureLabel(given: QueryMeasure, titles?: Titles, grain?: string): string {
  const { name = '', measure, aggregate = 'Count', field, calculation, periods = 1 } = given;
  if (!hasDerivedName(given)) return humanize(name);
  const ofField = field ? `${AGGREGATES[aggregate]} ${inSentence(fieldLabel(field, titles))}` : 'Count';
  const base = measure ? fieldLabel(measure, titles) : ofField;
  const unit = grain?.toLowerCase() ?? 'period';
  const earlier = periods === 1 ? `previous ${unit}` : `${periods} ${unit}s earlier`;
  const labels: Record<string, string> = {
    Share: `share of ${inSentence(base)}`,
    RunningTotal: `running total of ${inSentence(base)}`,
    PreviousPeriod: `${base}, ${earlier}`,
    Change: `change in ${inSentence(base)}`,
    PercentChange: `% change in ${inSentence(base)}`,
    MovingAverage: `${base}, ${given.periods ?? WINDOW_DEFAULT}-${unit} average`,
  };
  return calculation ? capitalized(labels[calculation] ?? base) : base;
}

/** Returns the calendar grain by which a chart's query groups; undefined if it has none. */
export const calendarGrain = ({ structuredQuery }: Pick<ChartSpec, 'structuredQuery'>) =>
  structuredQuery?.dimensions?.find(({ grain }) => /^(Year|Quarter|Month|Week|Day|Hour)$/.test(grain ?? ''))
    ?.grain;

/**
 * Returns the labels of a chart's result columns, by column name. The label of a column that is missing here, as
 * in a SQL chart, is `humanize(name)`.
 */
export function columnLabels(
  chart: Pick<ChartSpec, 'structuredQuery' | 'display'>,
  titles?: Titles,
): Record<string, string> {
  const { dimensions = [], measures = [] } = chart.structuredQuery ?? {};
  const grain = calendarGrain(chart);
  const derived: [string, string][] = [
    ...dimensions.map((d): [string, string] => [dimensionColumn(d), dimensionLabel(d, titles)]),
    ...measures.map((m): [string, string] => [measureColumn(m), measureLabel(m, titles, grain)]),
  ];
  // Columns with the same label would be one series, so their names tell them apart.
  const distinct = derived.map(([name, label]) =>
    derived.some((other) => other[1] === label && other[0] !== name) ? [name, humanize(name)] : [name, label],
  );
  const configured = (chart.display?.measures ?? []).flatMap(({ column, title }) =>
    title ? [[column, title]] : [],
  );
  return Object.fromEntries([...distinct, ...configured]);
}
