/** For each unit: the relative date of its first day, and its length in a unit of relative dates. */
const UNITS = {
  day: { start: 'today', length: 1, suffix: 'd' },
  week: { start: 'week', length: 1, suffix: 'w' },
  month: { start: 'month', length: 1, suffix: 'm' },
  quarter: { start: 'quarter', length: 3, suffix: 'm' },
  year: { start: 'year', length: 1, suffix: 'y' },
};

export type PeriodUnit = keyof typeof UNITS;
export const PERIOD_UNITS = Object.keys(UNITS) as PeriodUnit[];

/** The last `count` calendar units. With `current`, the last of them is the current one, up to today. */
export interface Period {
  count: number;
  unit: PeriodUnit;
  current: boolean;
}

/** Returns the relative dates that bound a period. */
export function rangeOf({ count, unit, current }: Period): { min: string; max: string } {
  const { start, length, suffix } = UNITS[unit];
  const back = (current ? count - 1 : count) * length;
  return { min: back === 0 ? start : `${start}-${back}${suffix}`, max: current ? 'today' : `${start}-1d` };
}

/** The inverse of `rangeOf`; null for any other range. */
export function periodOf({ min, max }: { min?: string; max?: string }): Period | null {
  const [, start, back = '0'] = /^([a-z]+)(?:-(\d+)[dwmy])?$/.exec(min ?? '') ?? [];
  const unit = PERIOD_UNITS.find((name) => UNITS[name].start === start);
  if (!unit) return null;
  const current = max === 'today';
  const period = { count: Number(back) / UNITS[unit].length + (current ? 1 : 0), unit, current };
  const range = rangeOf(period);
  return Number.isInteger(period.count) && period.count > 0 && range.min === min && range.max === max
    ? period
    : null;
}

export function describePeriod({ count, unit, current }: Period): string {
  if (count > 1) return `in the ${current ? 'last' : 'previous'} ${count} ${unit}s`;
  if (unit === 'day') return current ? 'today' : 'yesterday';
  return current ? `in this ${unit}` : `in the previous ${unit}`;
}
