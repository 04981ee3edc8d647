import { expect, it } from 'vitest';
import { dayOf } from './relativeDates.ts';
import { parseTypedDate } from './typedDate.ts';

it.each([
  ['3/4/1997', 'en-US', '1997-03-04'],
  ['3/4/1997', 'en-GB', '1997-04-03'],
  ['3.4.1997', 'de-DE', '1997-04-03'],
  ['1997-3-4', 'en-GB', '1997-03-04'],
  ['Mar 4, 1997', 'en-GB', '1997-03-04'],
  ['4 Sept 1997', 'en-US', '1997-09-04'],
  ['4. März 1997', 'de-DE', '1997-03-04'],
  ['4 juillet 1997', 'fr-FR', '1997-07-04'],
  ['1997年3月4日', 'ja-JP', '1997-03-04'],
])('should read %s in %s as %s', (text, locale, day) => {
  expect(parseTypedDate(text, locale)).toEqual({ day });
});

it.each([
  ['13/4/1997', 'en-US', 'This date does not exist. Enter month, day, year, as in 12/31/2001.'],
  ['29/2/1997', 'en-GB', 'This date does not exist.'],
  ['3/4/97', 'en-US', 'The year needs four digits.'],
  ['3/4/1997', 'ja-JP', 'The order of day and month is ambiguous.'],
  ['4 jui 1997', 'fr-FR', 'This is not a complete date.'],
  ['soon', 'en-US', 'This is not a complete date.'],
])('should refuse %s in %s', (text, locale, problem) => {
  expect(parseTypedDate(text, locale).problem).toContain(problem);
});

it.each([
  ['today', '2026-01-31'],
  ['week', '2026-01-25'],
  ['month-1d', '2025-12-31'],
  ['quarter', '2025-11-01'],
  ['year', '2025-02-01'],
  ['today+1m', '2026-02-28'],
])('should resolve %s in the calendar to %s', (text, day) => {
  const calendar = { timeZone: 'America/Los_Angeles', weekStart: 'Sunday', fiscalYearStartMonth: 2 } as const;
  expect(dayOf(text, { calendar, asOf: '2026-02-01T03:00:00Z' })).toBe(day);
});
