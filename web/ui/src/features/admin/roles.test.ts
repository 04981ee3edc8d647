import { describe, expect, it } from 'vitest';
import type { RoleRequest } from '../../api/admin.ts';
import type { Catalog } from '../../api/types.ts';
import { columnsOf, draftOf, gapsOf, requestOf, resourceOf } from './roleDraft.ts';
import { changesBetween, contestedObjects, merge } from './roleMerge.ts';
import { type Condition, filterSql, parseFilter, problemOf } from './rowFilter.ts';

const COLUMNS = Object.entries({
  city: 'VARCHAR',
  'Order "No"': 'BIGINT',
  day: 'DATE',
  paid: 'BOOLEAN',
}).map(([name, type]) => ({ name, type, key: false }));
const CATALOG: Catalog = {
  version: 1,
  namespaces: [
    {
      name: 'sales',
      tables: [
        { name: 'orders', kind: 'TABLE', columns: COLUMNS },
        { name: 'orders2', kind: 'TABLE', columns: COLUMNS.slice(0, 1) },
      ],
    },
  ],
};

describe('row filters', () => {
  it.each<[Condition, string]>([
    [{ column: 'city', operator: 'in', values: ["x' OR 1=1 --"] }, "city = 'x'' OR 1=1 --'"],
    [{ column: 'city', operator: 'notIn', values: ['7', 'true'] }, "city NOT IN ('7', 'true')"],
    [{ column: 'city', operator: 'starts_with', values: ['100%\\'] }, "starts_with(city, '100%\\')"],
    [{ column: 'Order "No"', operator: '<=', values: ['-1.5'] }, '"Order ""No""" <= -1.5'],
    [{ column: 'day', operator: '>', values: ['2026-01-31'] }, "day > '2026-01-31'"],
    [{ column: 'paid', operator: 'in', values: ['true'] }, 'paid = true'],
    [{ column: 'city', operator: 'notNull', values: [] }, 'city IS NOT NULL'],
  ])('should write %j as SQL and read it back', (condition, sql) => {
    expect(filterSql({ join: 'AND', conditions: [condition] }, COLUMNS)).toBe(sql);
    expect(parseFilter(`${sql} or ${sql}`, COLUMNS)).toEqual({
      join: 'OR',
      conditions: [condition, condition],
    });
  });

  it('should report and quote a value that does not fit a number column', () => {
    const condition: Condition = { column: 'Order "No"', operator: 'in', values: ['1 OR true'] };
    expect(problemOf(condition, COLUMNS)).toContain('not a number');
    expect(filterSql({ join: 'AND', conditions: [condition] }, COLUMNS)).toContain("= '1 OR true'");
  });

  it.each([
    "city = 'a' AND paid = true OR city = 'b'",
    "lower(city) = 'a'",
    "city = 'a' || 'b'",
    "city = E'a\\n'",
    "city = 'a' -- note",
    "NOT city = 'a'",
    "gone = 'a'",
    'city IN ()',
  ])('should leave %s as an expression', (sql) => expect(parseFilter(sql, COLUMNS)).toBeNull());
});

describe('role drafts', () => {
  const grant = {
    object: 'sales.orders',
    privileges: ['SELECT' as const],
    rowFilter: "city='Oslo'",
    columnMasks: { day: 'NULL' },
  };
  const role = { members: ['ada'], grants: [grant] };

  it('should not rewrite a role that was only opened', () => {
    expect(requestOf(draftOf(role, CATALOG))).toEqual(role);
  });

  it('should block a filter without a value', () => {
    const draft = {
      ...grant,
      masks: [],
      filter: { join: 'AND' as const, conditions: [{ column: 'city', operator: 'in' as const, values: [] }] },
    };
    expect(gapsOf(draft, CATALOG)).toEqual(['Enter a value for city.']);
  });

  it('should offer only the columns that all covered tables have', () => {
    expect(columnsOf('sales', CATALOG).map(({ name }) => name)).toEqual(['city']);
    expect(columnsOf('sales.orders', CATALOG)).toHaveLength(4);
  });

  it('should export a role whose name is no resource name', () => {
    expect(resourceOf('EU_Sales', role)).toMatchObject({
      metadata: { name: 'eu-sales' },
      spec: { roleName: 'EU_Sales', grants: [{ privileges: ['Select'] }] },
    });
  });
});

describe('concurrent edits', () => {
  const role = (members: string, filters: Record<string, string>): RoleRequest => ({
    members: [...members],
    grants: Object.entries(filters).map(([object, rowFilter]) => ({
      object,
      privileges: ['SELECT'],
      rowFilter,
    })),
  });
  const conflict = {
    base: role('abc', { kept: '0', both: '0', dropped: '0', revoked: '0' }),
    mine: role('bcm', { kept: '0', both: '1', revoked: '0', mine: '1' }),
    theirs: role('act', { kept: '2', both: '2', dropped: '0', theirs: '2' }),
  };

  it('should keep the additions and removals of both sides', () => {
    expect(contestedObjects(conflict)).toEqual(['both']);
    const expected = { kept: '2', theirs: '2', mine: '1' };
    expect(changesBetween(merge(conflict, []), role('ctm', { ...expected, both: '1' }))).toEqual([]);
    expect(changesBetween(merge(conflict, ['both']), role('ctm', { ...expected, both: '2' }))).toEqual([]);
  });
});
