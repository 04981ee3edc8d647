import type { QueryFilter } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { dataTime, dayRange, exact, formatNumber, toNumber, toTime } from '../../ui/format.ts';
import { fieldLabel, humanize, inSentence, type Titles } from '../../ui/labels.ts';
import { asPeriod, type Calendar, periodLabel } from '../../ui/periods.ts';
import { describePeriod, periodOf } from '../../ui/relativePeriods.ts';
import { columnLabels } from './columnLabels.ts';

const VALUES_SHOWN = 5;

const VERBS: Record<string, string> = {
  In: 'is',
  NotIn: 'is not',
  GreaterThan: 'is greater than',
  LessThan: 'is less than',
  Contains: 'contains',
  NotContains: 'does not contain',
  StartsWith: 'starts with',
  EndsWith: 'ends with',
  IsNull: 'has no value',
  IsNotNull: 'has a value',
};

const UNITS: Record<string, string> = { d: 'day', w: 'week', m: 'month', y: 'year' };
const dateOf = (text: string) => (/^\d{4}-\d\d-\d\d/.test(text) ? toTime(text) : null);

/** Describes a date, which can be relative, such as `month-1d`. */
function dayText(text: string): string {
  const time = dateOf(text);
  if (time !== null) return dataTime(time);
  const [, anchor, sign, count, unit = ''] = /^([a-z]+)(?:([+-])(\d+)([dwmy]))?$/.exec(text) ?? [];
  if (!anchor) return text;
  const start = anchor === 'today' ? anchor : `the start of this ${anchor}`;
  return sign
    ? `${count} ${UNITS[unit]}${count === '1' ? '' : 's'} ${sign === '-' ? 'before' : 'after'} ${start}`
    : start;
}

/** Writes a bound in the viewer's locale, unless that would round it or make a year look like an amount. */
function numberText(text: string): string {
  const value = toNumber(text);
  if (value === null || !/^-?\d{1,15}(\.\d{1,4})?$/.test(text)) return text;
  return /^\d{4}$/.test(text) ? formatNumber(value, { kind: 'Identifier' }) : exact(value);
}

function rangeText({ operator, min, max }: QueryFilter): string {
  const dates = operator === 'DateRange';
  const period = dates && periodOf({ ...(min && { min }), ...(max && { max }) });
  if (period) return `is ${describePeriod(period)}`;
  const write = dates ? dayText : numberText;
  if (!min) return `is ${dates ? 'on or before' : 'at most'} ${write(max ?? '')}`;
  if (!max) return `is ${dates ? 'on or after' : 'at least'} ${write(min)}`;
  const [first, last] = [dateOf(min), dateOf(max)];
  return dates && first !== null && last !== null && first <= last
    ? `is ${dayRange(first, last)}`
    : `is between ${write(min)} and ${write(max)}`;
}

function conditionText(filter: QueryFilter, calendar: Calendar | undefined): string {
  const { operator, values = [], withNull, grain, binWidth } = filter;
  if (operator === 'Range' || operator === 'DateRange') return rangeText(filter);
  const period = asPeriod(grain);
  const write = (value: string) => {
    const [time, start] = [dateOf(value), toNumber(value)];
    if (period && time !== null) return `in ${periodLabel(time, period, calendar)}`;
    if (binWidth && start !== null) return `${exact(start)} to under ${exact(start + binWidth)}`;
    if (operator === 'GreaterThan' || operator === 'LessThan') return numberText(value);
    return value.trim() ? value : `'${value}'`;
  };
  const all = [...values.map(write), ...(withNull ? ['null'] : [])];
  const more = all.length > VALUES_SHOWN ? ` and ${exact(all.length - VALUES_SHOWN)} more` : '';
  return `${VERBS[operator]} ${all.slice(0, VALUES_SHOWN).join(', ')}${more}`.trimEnd();
}

/** Describes a complete filter on the field or measure whose label is `subject`. */
export function filterSentence(subject: string, filter: QueryFilter, calendar: Calendar | undefined): string {
  const { grain } = filter;
  const cycle = grain && !asPeriod(grain) ? ` (${inSentence(humanize(grain))})` : '';
  return `${subject}${cycle} ${conditionText(filter, calendar)}`;
}

/**
 * Describes the filters of a chart's structured query, such as `Ship country is not USA`. All entries hold;
 * filters that are combined with OR are one entry.
 */
export function describeFilters(
  chart: Pick<ChartSpec, 'structuredQuery' | 'display'> & { calendar?: Calendar | undefined },
  titles?: Titles,
): string[] {
  const labels = new Map(Object.entries(columnLabels(chart, titles)));
  const groups = new Map<unknown, string[]>();
  for (const filter of chart.structuredQuery?.filters ?? []) {
    const { field, measure = '', group } = filter;
    const subject = field ? fieldLabel(field, titles) : (labels.get(measure) ?? humanize(measure));
    const earlier = groups.get(group ?? filter) ?? [];
    const text = filterSentence(subject, filter, chart.calendar);
    groups.set(group ?? filter, [...earlier, earlier.length > 0 ? inSentence(text) : text]);
  }
  return [...groups.values()].map((texts) => texts.join(' or '));
}
