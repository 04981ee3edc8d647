import { describe, expect, it } from 'vitest';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { addChart, changesBetween, moveToTab, removeFilter, resourceOf } from '../dashboard-model/spec.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { fromYaml, toYaml } from '../resources/yaml.ts';
import { layoutAfterKey } from './gridLayout.ts';

const chart = (name: string, more: Partial<ChartSpec> = {}): ChartSpec => ({
  name,
  type: 'Bar',
  sql: 'SELECT 1',
  ...more,
});
const spec: DashboardSpec = { title: 'T', warehouseRef: { name: 'local' }, charts: [] };

describe('a draft', () => {
  it('should name new charts after their titles, and store no positions', () => {
    const three = ['A', 'A', 'Bé c!'].reduce((s, title) => addChart(s, chart('x', { title }), ''), spec);
    expect(three.charts.map(({ name }) => name)).toEqual(['a', 'a-2', 'be-c']);
    expect(three.layout).toBeUndefined();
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
      charts: [
        chart('a', {
          crossFilter: { filter: 'f', field: 'x' },
          ignoreFilters: ['f', 'g'],
          filterJoins: [{ table: 't', filter: 'f' }],
          links: [{ dashboard: 'd', filters: [{ filter: 'x', fromFilter: 'f' }] }],
        }),
      ],
    };
    const left = removeFilter(filtered, 'f');
    expect([left.filters, left.charts[0]?.crossFilter, left.charts[0]?.ignoreFilters]).toEqual([
      [],
      undefined,
      ['g'],
    ]);
    expect([left.charts[0]?.filterJoins, left.charts[0]?.links?.[0]?.filters]).toEqual([[], []]);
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
