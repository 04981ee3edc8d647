import { expect, test } from 'vitest';
import { activityQuery } from './activityQuery.ts';

const NOW = Date.parse('2026-03-10T12:00:00Z');

test('covers the last 24 hours unless the URL has a range', () => {
  expect(activityQuery({}, NOW).from).toBe('2026-03-09T12:00:00.000Z');
  expect(activityQuery({ hours: '1' }, NOW).from).toBe('2026-03-10T11:00:00.000Z');
  expect(activityQuery({ hours: 'all' }, NOW).from).toBeUndefined();
  expect(activityQuery({ to: '2026-01-01T00:00:00Z' }, NOW).from).toBeUndefined();
});

test('holds both ends of the range on later pages', () => {
  const later = NOW + 60_000;
  expect(activityQuery({ until: String(NOW), offset: '100' }, later)).toMatchObject({
    from: '2026-03-09T12:00:00.000Z',
    to: '2026-03-10T12:00:00.000Z',
    offset: 100,
  });
  expect(activityQuery({ until: String(NOW), to: '2026-01-01T00:00:00Z' }, later).to).toBe(
    '2026-01-01T00:00:00Z',
  );
});
