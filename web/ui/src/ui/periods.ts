import { dataTime, toTime } from './format.ts';

/** The calendar settings of a warehouse or dashboard. */
export interface Calendar {
  timeZone?: string | null | undefined;
  weekStart?: string | null | undefined;
  /** From 1 for January. */
  fiscalYearStartMonth?: number | null | undefined;
}

const PERIODS = ['Year', 'Quarter', 'Month', 'Week', 'Day', 'Hour'] as const;

/** A grain of a structured query whose groups are consecutive. */
export type Period = (typeof PERIODS)[number];

export const asPeriod = (grain: string | null | undefined) => PERIODS.find((period) => period === grain);

const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
const MONTHS: Partial<Record<Period, number>> = { Year: 12, Quarter: 3, Month: 1 };

/** Adds `count` periods to the start of a period. Times are local times, represented as if in UTC. */
export function addPeriods(time: number, period: Period, count: number): number {
  const months = MONTHS[period];
  if (!months) return time + count * (period === 'Week' ? 7 * DAY : period === 'Day' ? DAY : HOUR);
  const date = new Date(time);
  return date.setUTCMonth(date.getUTCMonth() + months * count);
}

/**
 * Names the period that starts at a local time: `Jul 1996`, `Q1 FY2027`. A fiscal year is named by the year in
 * which it ends.
 */
export function periodLabel(time: number, period: Period, calendar?: Calendar): string {
  if (period === 'Hour') return dataTime(time, 'minute');
  if (period === 'Day') return dataTime(time, 'day');
  if (period === 'Week') return `Week of ${dataTime(time, 'day')}`;
  if (period === 'Month') return dataTime(time, 'month');
  const date = new Date(time);
  const first = (calendar?.fiscalYearStartMonth ?? 1) - 1;
  const month = date.getUTCMonth();
  const year =
    first === 0 ? `${date.getUTCFullYear()}` : `FY${date.getUTCFullYear() + Number(month >= first)}`;
  return period === 'Year' ? year : `Q${Math.floor(((month - first + 12) % 12) / 3) + 1} ${year}`;
}

const clocks = new Map<string, Intl.DateTimeFormat | null>();

/** Returns a format that reads the clock of a zone; null if the zone is unknown to the runtime. */
function clockOf(timeZone: string): Intl.DateTimeFormat | null {
  if (!clocks.has(timeZone)) {
    try {
      clocks.set(timeZone, new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }));
    } catch {
      clocks.set(timeZone, null);
    }
  }
  return clocks.get(timeZone) ?? null;
}

const OFFSET = /([+\-−])(\d\d):(\d\d)(?::(\d\d))?$/;
const OFFSETS_MAX = 100_000;
const offsets = new Map<string, number>();

/** Returns the offset of a zone from UTC in milliseconds. Reading it is slow, so it is cached. */
function offsetAt(time: number, zone: string): number {
  const key = `${zone} ${time}`;
  let offset = offsets.get(key);
  if (offset === undefined) {
    const [, sign, hours = 0, minutes = 0, seconds = 0] =
      OFFSET.exec(clockOf(zone)?.format(time) ?? zone) ?? [];
    offset = (sign === '+' ? 1 : -1) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000;
    if (offsets.size >= OFFSETS_MAX) offsets.clear();
    offsets.set(key, offset);
  }
  return offset;
}

export const hasZone = (sqlType: string) => /TIME ZONE|TIMESTAMPTZ/i.test(sqlType);

/**
 * Returns the local time of a cell, represented as if in UTC; null if it is not a time. A timestamp with a time
 * zone is converted to the calendar's zone.
 */
export function localTime(cell: unknown, sqlType: string, calendar?: Calendar): number | null {
  const time = toTime(cell);
  const zone = calendar?.timeZone;
  return time === null || !zone || zone === 'UTC' || !hasZone(sqlType) ? time : time + offsetAt(time, zone);
}
