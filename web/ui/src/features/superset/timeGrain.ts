import { UnsupportedError } from './archive.ts';

const TRUNCATED: Record<string, string> = {
  PT1S: 'second',
  PT1M: 'minute',
  PT1H: 'hour',
  P1D: 'day',
  P1W: 'week',
  '1969-12-29T00:00:00Z/P1W': 'week',
  P1M: 'month',
  P3M: 'quarter',
  'P0.25Y': 'quarter',
  P1Y: 'year',
};
const BUCKETED: Record<string, string> = {
  PT5S: '5 SECOND',
  PT30S: '30 SECOND',
  PT5M: '5 MINUTE',
  PT10M: '10 MINUTE',
  PT15M: '15 MINUTE',
  PT30M: '30 MINUTE',
  'PT0.5H': '30 MINUTE',
  PT6H: '6 HOUR',
};
const WEEK_FROM_SUNDAY = '1969-12-28T00:00:00Z/P1W';
const WEEK_TO_SATURDAY = 'P1W/1970-01-03T00:00:00Z';
const WEEK_TO_SUNDAY = 'P1W/1970-01-04T00:00:00Z';
/** Dialects for which Superset starts a plain week on Sunday. */
const SUNDAY_DIALECTS = /^(mysql|mariadb|sqlite|bigquery|mssql|drill)/;

/** Truncates a time expression to a Superset time grain. A week that ends on a given day is labelled with that day. */
export function truncated(sql: string, grain: string, dialect: string): string {
  const sundayWeek = `date_trunc('week', ${sql} + INTERVAL 1 DAY)`;
  if (grain === WEEK_FROM_SUNDAY || (grain === 'P1W' && SUNDAY_DIALECTS.test(dialect)))
    return `${sundayWeek} - INTERVAL 1 DAY`;
  if (grain === WEEK_TO_SATURDAY) return `${sundayWeek} + INTERVAL 5 DAY`;
  if (grain === WEEK_TO_SUNDAY) return `date_trunc('week', ${sql}) + INTERVAL 6 DAY`;
  if (TRUNCATED[grain]) return `date_trunc('${TRUNCATED[grain]}', ${sql})`;
  if (BUCKETED[grain]) return `time_bucket(INTERVAL ${BUCKETED[grain]}, CAST(${sql} AS TIMESTAMP))`;
  throw new UnsupportedError(`its time grain “${grain}” is not supported`);
}
