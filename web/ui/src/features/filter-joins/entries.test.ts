import { describe, expect, it } from 'vitest';
import type { FilterJoin } from '../../api/joins.ts';
import { TableEntries } from './entries.ts';

const CITY = { table: 'sales.city', roles: ['a', 'b'], hasEffect: true, outerJoined: false, notices: [] };
const of = (...all: FilterJoin[]) => new TableEntries(all, CITY, 'sales');

describe('the choices for a joined table', () => {
  it('should change only the entry of the same table and filter', () => {
    const others = [
      { table: 'default.city', roles: ['x'] },
      { table: 'city', filter: 'to', roles: ['b'] },
    ];
    expect(of({ table: 'City', roles: ['a'] }, ...others).with(undefined, { effect: 'Rows' })).toEqual([
      { table: 'City', roles: ['a'], effect: 'Rows' },
      ...others,
    ]);
    expect(of().with('to', { roles: ['b'] })).toEqual([{ table: 'sales.city', filter: 'to', roles: ['b'] }]);
  });

  it('should never produce an entry that the server refuses', () => {
    const entries = of({ table: 'city', roles: ['a'] });
    expect(entries.with(undefined, { roles: [] })).toEqual([]);
    expect(entries.with(undefined, { effect: 'None' })).toEqual([{ table: 'city', effect: 'None' }]);
  });
});
