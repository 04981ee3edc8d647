import { describe, expect, it } from 'vitest';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { addChart, changesBetween, moveToTab, removeFilter, resourceOf } from '../dashboard-model/spec.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { fromYaml, toYaml } from '../resources/yaml.ts';
import { type BuilderQuery, columnNames, parseBuilderQuery, sqlOf, titleOf } from './builderQuery.ts';
import { columnsOf, defaultQuery } from './defaults.ts';
import { layoutAfterKey } from './gridLayout.ts';
import { appearanceOf, shapeOf, suggestKind } from './kinds.ts';

const fields = [
  { name: 'id', type: 'BIGINT', key: true },
  { name: 'date', type: 'TIMESTAMP', min: '2001-01-01T00:01', max: '2001-07-01T00:00' },
  { name: 'delay', type: 'BIGINT', min: '-60', max: '1688' },
  { name: 'Full name', type: 'VARCHAR' },
];
const query: BuilderQuery = {
  table: 'flights',
  groups: [{ column: 'date', grain: 'month' }, { column: 'Full name' }],
  measures: [{ aggregate: 'count' }, { aggregate: 'p90', column: 'delay' }],
  order: 'groups',
  limit: null,
};

describe('builder queries', () => {
  it('should be generated as plain SQL', () => {
    expect(sqlOf({ ...query, order: 'largest', limit: 20 })).toBe(`SELECT
  date_trunc('month', date) AS month,
  "Full name",
  count(*) AS number_of_rows,
  quantile_cont(delay, 0.9) AS p90_delay
FROM flights
GROUP BY 1, 2
ORDER BY 3 DESC, 1, 2
LIMIT 20`);
  });

  it.each<BuilderQuery>([
    query,
    { ...query, table: 'sales."odd table"', order: 'newest' },
    { ...query, groups: [], measures: [{ aggregate: 'distinct', column: 'a "b" AS c' }] },
    { ...query, groups: [{ column: 'delay', step: 0.5 }], order: 'largest', limit: 5 },
    {
      ...query,
      groups: [
        { column: 'date', grain: 'weekday' },
        { column: 'date', grain: 'hour of day' },
      ],
    },
  ])('should be found again in their SQL', (item) => {
    expect(parseBuilderQuery(sqlOf(item))).toEqual(
      item.groups.length === 0 ? { ...item, order: 'groups' } : item,
    );
  });

  it('should not be parsed from custom SQL', () => {
    for (const sql of [
      'SELECT 1',
      'SELECT\n  origin\nFROM flights\nWHERE delay > 5',
      'SELECT\n  a + b\nFROM t',
      '',
    ])
      expect(parseBuilderQuery(sql)).toBeNull();
  });

  it('should give each column a unique name', () => {
    const twice = { ...query, groups: [{ column: 'month' }, { column: 'date', grain: 'month' as const }] };
    expect(columnNames(twice).slice(0, 2)).toEqual(['month', 'month_2']);
    expect(titleOf(query)).toBe('Flights, p90 of delay by month and Full name');
  });
});

describe('the kind of a chart', () => {
  const kind = (item: BuilderQuery) =>
    suggestKind(shapeOf(columnsOf(item, fields), columnNames(item).slice(0, item.groups.length))).name;

  it('should follow from the columns', () => {
    expect(kind(defaultQuery('flights', fields))).toBe('Line');
    expect(kind({ ...query, groups: [] })).toBe('Scatter');
    expect(kind({ ...query, groups: [{ column: 'Full name' }] })).toBe('Ranking');
    expect(kind({ ...query, groups: [{ column: 'delay', step: 10 }] })).toBe('Histogram');
    expect(defaultQuery('flights', fields).groups).toEqual([{ column: 'date', grain: 'week' }]);
  });

  it('should put time on the x axis, regardless of the group order', () => {
    const columns = [
      { name: 'who', type: 'VARCHAR', nullable: true },
      { name: 'day', type: 'DATE', nullable: true },
      { name: 'n', type: 'BIGINT', nullable: true },
    ];
    const shape = shapeOf(columns);
    expect(appearanceOf(suggestKind(shape), shape)).toMatchObject({
      type: 'Line',
      encoding: { x: 'day', y: ['n'], series: 'who' },
    });
  });
});

const chart = (name: string, more: Partial<ChartSpec> = {}): ChartSpec => ({
  name,
  type: 'Bar',
  sql: 'SELECT 1',
  ...more,
});
const spec: DashboardSpec = { title: 'T', warehouseRef: { name: 'local' }, charts: [] };

describe('a draft', () => {
  it('should place new charts side by side, then below', () => {
    const three = ['A', 'A', 'Bé c!'].reduce((s, title) => addChart(s, chart('x', { title }), ''), spec);
    expect(three.layout?.map((i) => [i.chart, i.x, i.y])).toEqual([
      ['a', 0, 0],
      ['a-2', 6, 0],
      ['be-c', 0, 17],
    ]);
  });

  it('should derive valid resource names', () => {
    expect(nameFrom('2024: Ça va?', 'chart')).toBe('ca-va');
    expect(nameFrom('数', 'chart')).toBe('chart');
    expect(nameFrom('x'.repeat(100), 'chart')).toHaveLength(63);
    expect(uniqueName('x'.repeat(63), ['x'.repeat(63)])).toHaveLength(61);
  });

  it('should move a chart to another tab, and remove all references to a filter', () => {
    const tabs = [{ name: 'one' }, { name: 'two' }];
    const start = addChart({ ...spec, tabs }, chart('x', { title: 'A' }), 'one');
    expect(moveToTab(start, 'a', 'two').charts[0]?.tab).toBe('two');
    const filtered = {
      ...start,
      filters: [{ name: 'f', type: 'Values' as const, targets: [] }],
      charts: [chart('a', { crossFilter: { filter: 'f', field: 'x' }, ignoreFilters: ['f', 'g'] })],
    };
    const left = removeFilter(filtered, 'f');
    expect([left.filters, left.charts[0]?.crossFilter, left.charts[0]?.ignoreFilters]).toEqual([
      [],
      undefined,
      ['g'],
    ]);
  });

  it('should describe the differences between two versions', () => {
    const now = { ...spec, title: 'U', charts: [chart('a', { title: 'A' })] };
    expect(changesBetween(spec, now)).toEqual(['The title was changed to “U”', 'Chart “A” was added']);
    expect(changesBetween(now, { ...now, charts: [chart('a', { title: 'A', sql: 'SELECT 2' })] })).toEqual([
      'Chart “A” was changed',
    ]);
  });

  it('should round-trip through YAML', () => {
    const full = resourceOf('ops~t', {
      ...spec,
      charts: [
        chart('a', {
          encoding: { x: 'n', y: ['yes'] },
          subtitle: '',
          stacked: false,
          sql: 'SELECT 1\nFROM t',
        }),
      ],
    });
    const text = toYaml(full);
    expect(text).toContain('"y":');
    expect(text).toContain('sql: |-');
    expect(fromYaml(text)).toEqual(full);
    expect(full.metadata).toEqual({ name: 't', namespace: 'ops' });
    expect(full.spec.charts[0]).not.toHaveProperty('subtitle');
    expect(() => fromYaml('a: [')).toThrow(/line 1/);
    expect(() => fromYaml('kind: Notebook')).toThrow(/not a Dashboard/);
  });
});

describe('arrow keys', () => {
  const items = [
    { chart: 'a', x: 0, y: 0, w: 6, h: 10 },
    { chart: 'b', x: 0, y: 10, w: 6, h: 5 },
  ];
  const positions = (key: string, resize = false) =>
    layoutAfterKey(items, 'a', key, resize)
      ?.sort((a, b) => a.chart.localeCompare(b.chart))
      .map((i) => [i.x, i.y, i.w, i.h]);

  it('should move a chart past its neighbor, and sideways', () => {
    expect(positions('ArrowDown')).toEqual([
      [0, 5, 6, 10],
      [0, 0, 6, 5],
    ]);
    expect(positions('ArrowRight')?.[0]).toEqual([1, 0, 6, 10]);
    expect(positions('x')).toBeUndefined();
  });

  it('should swap a chart with the adjacent one', () => {
    const row = [
      { chart: 'a', x: 0, y: 0, w: 4, h: 10 },
      { chart: 'b', x: 4, y: 0, w: 8, h: 10 },
    ];
    expect(layoutAfterKey(row, 'b', 'ArrowLeft', false)?.map((i) => [i.chart, i.x])).toEqual([
      ['a', 8],
      ['b', 0],
    ]);
  });

  it('should resize a chart and push the others', () => {
    expect(positions('ArrowDown', true)).toEqual([
      [0, 0, 6, 12],
      [0, 12, 6, 5],
    ]);
    expect(positions('ArrowRight', true)?.[0]).toEqual([0, 0, 7, 10]);
  });
});
