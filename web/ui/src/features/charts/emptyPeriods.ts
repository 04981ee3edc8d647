import { toTime } from '../../ui/format.ts';
import { addPeriods, DAY, type Period } from '../../ui/periods.ts';
import { columnCells, grainOf, isTime, type ResultData, timeAt } from './data.ts';

const HOUR = DAY / 24;

/** Returns the period by which sorted, distinct local times advance; undefined if they are irregular. */
function stepOf(data: ResultData, at: number, times: number[]): Period | undefined {
  const grain = grainOf(data, at);
  if (grain === 'year') return 'Year';
  if (grain === 'month') {
    const months = new Set(times.map((time) => new Date(time).getUTCMonth() % 3));
    const years = new Set(times.map((time) => new Date(time).getUTCMonth()));
    return years.size === 1 ? 'Year' : months.size === 1 ? 'Quarter' : 'Month';
  }
  const distances = times.slice(1).map((time, i) => time - (times[i] ?? 0));
  const steps = { Week: 7 * DAY, Day: DAY, Hour: HOUR } as const;
  return (['Week', 'Day', 'Hour'] as const).find(
    (step) => distances.includes(steps[step]) && distances.every((distance) => distance % steps[step] === 0),
  );
}

/**
 * Returns the local start times of the periods between the first and the last row that have no row. Empty if
 * the column is not a regular series of periods, and null if there are more than `max`.
 */
export function emptyPeriodsOf(data: ResultData, at: number, max: number): number[] | null {
  if (!isTime(data, at)) return [];
  const instants = new Map<number, number>();
  for (const cell of new Set(columnCells(data, at))) {
    const time = timeAt(data, cell, at);
    if (time !== null) instants.set(time, toTime(cell) ?? time);
  }
  const times = [...instants.keys()].sort((a, b) => a - b);
  const step = data.periods?.[at] ?? stepOf(data, at, times);
  const empty: number[] = [];
  for (let i = 1; step && i < times.length; i++) {
    const [from = 0, to = 0] = [times[i - 1], times[i]];
    // The hour that daylight saving time skips is not an empty period.
    if (step === 'Hour' && (instants.get(to) ?? 0) - (instants.get(from) ?? 0) <= HOUR) continue;
    for (let time = addPeriods(from, step, 1); time < to; time = addPeriods(time, step, 1))
      if (empty.push(time) > max) return null;
  }
  return empty;
}
