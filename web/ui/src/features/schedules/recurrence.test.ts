import { describe, expect, test } from 'vitest';
import { describeTriggers, parseCron, toCron } from './recurrence.ts';

describe('recurrence', () => {
  test.each([
    ['15 * * * *', '15 * * * *', 'Every hour at :15'],
    ['@daily', '0 0 * * *', 'Every day at 00:00'],
    ['30 7 * * 1-5', '30 7 * * 1,2,3,4,5', 'Every weekday at 07:30'],
    ['0 18 * * 7,3', '0 18 * * 0,3', 'Every Wednesday and Sunday at 18:00'],
    ['5 6 28 * *', '5 6 28 * *', 'On day 28 of every month at 06:05'],
  ])('reads %s', (cron, written, words) => {
    const recurrence = parseCron(cron);
    expect(recurrence && toCron(recurrence)).toBe(written);
    expect(describeTriggers({ schedule: { cron } })).toBe(`${words} (UTC)`);
  });

  test.each([
    '*/5 * * * *',
    '0 * * * 1',
    '0 7 31 * *',
    '0 7 1 * 1',
    '0 7 1 1 *',
    '0 7 * * 5-1',
    '@every 5m',
    '',
  ])('leaves “%s” to cron', (cron) => expect(parseCron(cron)).toBeNull());

  test('describes table triggers', () => {
    expect(describeTriggers({ after: ['a', 'b'] })).toBe('When a or b changes');
  });
});
