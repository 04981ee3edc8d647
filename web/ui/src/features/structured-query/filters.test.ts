import { describe, expect, it } from 'vitest';
import type { QueryFilter } from '../../api/structured.ts';
import { PERIOD_UNITS, periodOf, rangeOf } from '../../ui/relativePeriods.ts';
import { clausesOf, filtersOf, withConnective } from './alternatives.ts';
import { describeFilter, isComplete, newFilter, withCondition } from './filters.ts';

describe('a filter', () => {
  it('should be incomplete until it has a value', () => {
    const filter = newFilter({ name: 'state', type: 'VARCHAR' });
    const variants = [filter, { ...filter, withNull: true }, withCondition(filter, 'IsNull')];
    expect(variants.map(isComplete)).toEqual([false, true, true]);
  });

  it('should name its dates in the locale of the viewer', () => {
    const from = (min: string) => describeFilter({ field: 'day', operator: 'DateRange', min });
    expect(from('2025-03-04')).toBe('Day is on or after 4 Mar 2025');
    expect(from('today-3d')).toBe('Day is on or after 3 days before today');
  });

  it('should retain its values only for a related condition', () => {
    const filter = { ...newFilter({ name: 'state', type: 'VARCHAR' }), values: ['TX', ''], withNull: true };
    expect(describeFilter(withCondition(filter, 'NotIn'))).toBe("State is not TX, '', null");
    expect(withCondition(filter, 'Contains')).toEqual({ field: 'state', operator: 'Contains' });
  });
});

describe('alternatives', () => {
  const filters = ['a', 'b', 'c'].map((field) => ({ field, operator: 'IsNull' as const }));
  const text = (list: QueryFilter[]) =>
    clausesOf(list)
      .map((clause) => clause.map(({ field }) => field).join('|'))
      .join('&');

  it('should be joined and split between neighbors', () => {
    const all = withConnective(withConnective(filters, 2, true), 1, true);
    expect([withConnective(filters, 2, true), all, withConnective(all, 2, false)].map(text)).toEqual([
      'a&b|c',
      'a|b|c',
      'a|b&c',
    ]);
    expect(withConnective(withConnective(filters, 1, true), 1, false)).toEqual(filters);
  });

  it('should be listed together, and lose their group when one remains', () => {
    const apart = filters.map((filter) => (filter.field === 'b' ? filter : { ...filter, group: 'x' }));
    expect(text(apart)).toBe('a|c&b');
    expect(filtersOf(clausesOf(apart.slice(1)))).toEqual(filters.slice(1));
  });
});

describe('a relative period', () => {
  it('should end today or before the current unit', () => {
    expect(rangeOf({ count: 7, unit: 'day', current: true })).toEqual({ min: 'today-6d', max: 'today' });
    expect(rangeOf({ count: 2, unit: 'quarter', current: false })).toEqual({
      min: 'quarter-6m',
      max: 'quarter-1d',
    });
    expect(describeFilter({ field: 'day', operator: 'DateRange', min: 'month', max: 'today' })).toBe(
      'Day is in this month',
    );
  });

  it('should be recognized in its range, and only there', () => {
    const periods = PERIOD_UNITS.flatMap((unit) =>
      [1, 12].flatMap((count) => [true, false].map((current) => ({ count, unit, current }))),
    );
    expect(periods.map(rangeOf).map(periodOf)).toEqual(periods);
    for (const min of ['today-12m', 'quarter-1m', '2025-01-01'])
      expect(periodOf({ min, max: 'today' })).toBeNull();
  });
});
