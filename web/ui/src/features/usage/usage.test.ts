import { expect, test } from 'vitest';
import type { UsageGroup } from '../../api/activity.ts';
import { costText, originName, priceText } from './cost.ts';
import { queriesPath, usageQuery } from './usageQuery.ts';

const RANGE = { from: '2026-03-01', to: '2026-03-31' };
const group = (key: string) => ({ key }) as UsageGroup;
const search = (path: string) => Object.fromEntries(new URL(path, 'http://weir.test').searchParams);

test('never shows a cost as zero unless it is zero', () => {
  expect([0, 0.000312, 0.01, 1234.567].map((amount) => costText(amount, 'EUR'))).toEqual([
    '€0.00',
    '€0.00031',
    '€0.01',
    '€1,234.57',
  ]);
  expect(priceText({ cpuHour: 0.0416, currency: 'EUR' })).toBe('€0.0416');
});

test('counts a range of days in UTC, including today', () => {
  const now = Date.parse('2026-03-01T23:30:00-05:00');
  expect(usageQuery({ days: '1' }, now)).toEqual({ from: '2026-03-02', by: 'user' });
  expect(usageQuery({ days: '7', by: 'day' }, now)).toEqual({ from: '2026-02-24', by: 'day' });
  expect(usageQuery({ days: 'x', by: 'toString' }, now)).toEqual({ by: 'user' });
});

test('links a group to its queries', () => {
  expect(
    search(queriesPath({ by: 'dashboard', user: 'a&b' }, RANGE, group(originName('ops~sales')))),
  ).toEqual({
    user: 'a&b',
    origin: 'DASHBOARD',
    name: 'ops/sales',
    from: '2026-03-01T00:00:00.000Z',
    to: '2026-04-01T00:00:00.000Z',
  });
  expect(search(queriesPath({ by: 'day' }, RANGE, group('2026-03-05')))).toEqual({
    from: '2026-03-05T00:00:00.000Z',
    to: '2026-03-06T00:00:00.000Z',
  });
});
