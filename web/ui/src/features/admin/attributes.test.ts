import { expect, it } from 'vitest';
import { changedAttributes, draftsOf } from '../../ui/attributes.ts';
import { filterSql, parseFilter } from './rowFilter.ts';

it('sends only the changed attributes', () => {
  const before = draftsOf({ same: ['a, b'], gone: ['x'], stores: ['1'] });
  const after = [...draftsOf({ same: ['a, b'], stores: ['1'] }), { name: 'stores', lines: "O'Hare\n\n" }];
  expect(changedAttributes(before, after)).toEqual({ gone: [], stores: ['1', "O'Hare"] });
});

it('shows filters by user and attribute as conditions', () => {
  const columns = [
    { name: 'store', type: 'BIGINT' },
    { name: 'seller', type: 'VARCHAR' },
  ];
  const sql = "store IN (user_attribute('stores')) OR seller = current_user";
  const filter = parseFilter(sql, columns);
  expect(filter?.conditions.map(({ operator }) => operator)).toEqual(['attribute', 'user']);
  expect(filter && filterSql(filter, columns)).toBe(sql);
  expect(parseFilter("store NOT IN (user_attribute('stores'))", columns)).toBeNull();
});
