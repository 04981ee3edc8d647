import { verticalCompactor } from 'react-grid-layout/core';
import { describe, expect, it } from 'vitest';
import type { ChartSpec, LayoutItem } from '../../api/types.ts';
import { bottomOf, COLUMNS, sizeOf } from './arrange.ts';
import { completeLayout, narrowWidths } from './layout.ts';

const chart = (name: string, type: ChartSpec['type'], more: Partial<ChartSpec> = {}): ChartSpec => ({
  name,
  type,
  ...more,
});
const pivot = chart('pivot', 'PivotTable', { encoding: { x: 'year', y: ['category'] } });
const TYPES: ChartSpec['type'][] = [
  'BigNumber',
  'BigNumber',
  'Bar',
  'Line',
  'Pie',
  'RegionMap',
  'Table',
  'Text',
];

/** Returns the charts of each row with their widths. */
const rowsOf = (items: LayoutItem[]) =>
  [...new Set(items.map(({ y }) => y))].map((y) =>
    items
      .filter((item) => item.y === y)
      .map((item) => `${item.chart} ${item.w}`)
      .join(', '),
  );

/** Returns how many charts cover each cell of the grid. */
const coverage = (items: LayoutItem[]) =>
  new Set(
    Array.from({ length: bottomOf(items) * COLUMNS }, (_, i) => {
      const [x, y] = [i % COLUMNS, Math.floor(i / COLUMNS)];
      return items.filter((item) => item.x <= x && x < item.x + item.w && item.y <= y && y < item.y + item.h)
        .length;
    }),
  );

function seeded(seed: number) {
  let state = seed;
  return (bound: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}

const randomCharts = (next: (bound: number) => number) =>
  Array.from({ length: 1 + next(14) }, (_, i) => chart(`c${i}`, TYPES[next(TYPES.length)] ?? 'Bar'));

describe('charts without positions', () => {
  it('should have numbers on top, and a pivot table in a row of its own', () => {
    const charts = [
      chart('ranking', 'Bar'),
      pivot,
      chart('line', 'Line'),
      chart('kpi', 'BigNumber'),
      chart('map', 'RegionMap'),
      chart('area', 'Area'),
      chart('total', 'BigNumber'),
    ];
    expect(rowsOf(completeLayout(charts, []))).toEqual([
      'kpi 6, total 6',
      'ranking 6, line 6',
      'pivot 12',
      'map 6, area 6',
    ]);
  });

  it('should have five numbers in one row, unless they need more room', () => {
    const numbers = (more: Partial<ChartSpec>) =>
      rowsOf(
        completeLayout(
          ['a', 'b', 'c', 'd', 'e'].map((name) => chart(name, 'BigNumber', more)),
          [],
        ),
      );
    expect(numbers({})).toEqual(['a 3, b 3, c 2, d 2, e 2']);
    expect(numbers({ title: 'Revenue in the latest month' })).toEqual(['a 4, b 4, c 4', 'd 6, e 6']);
  });

  it('should give an unshared row to a trend, and keep charts below their text', () => {
    const charts = [
      chart('intro', 'Text'),
      chart('line', 'Line'),
      chart('bar', 'Bar'),
      chart('pie', 'Pie'),
      chart('heading', 'Text'),
      chart('map', 'RegionMap'),
      chart('kpi', 'BigNumber'),
    ];
    expect(rowsOf(completeLayout(charts, []))).toEqual([
      'intro 12',
      'kpi 12',
      'bar 8, pie 4',
      'line 12',
      'heading 12',
      'map 12',
    ]);
  });

  it('should cover the grid exactly once, each with the width that it needs', () => {
    const next = seeded(11);
    for (let run = 0; run < 200; run++) {
      const charts = randomCharts(next);
      const items = completeLayout(charts, []);
      expect(coverage(items)).toEqual(new Set([1]));
      for (const one of charts) {
        const w = items.find((item) => item.chart === one.name)?.w ?? 0;
        expect(Number.isInteger(w) && w >= (one.type === 'BigNumber' ? 2 : sizeOf(one).w)).toBe(true);
      }
      expect(narrowWidths(items).reduce((sum, w) => sum + w) % 6).toBe(0);
    }
  });
});

describe('a layout that the user arranged', () => {
  const own = [
    { chart: 'kpi', x: 0, y: 0, w: 9, h: 5 },
    { chart: 'bar', x: 0, y: 5, w: 5, h: 20 },
  ];
  const charts = [chart('kpi', 'BigNumber'), chart('bar', 'Bar')];

  it('should take new charts into its gaps, then numbers above its charts and the rest below', () => {
    const added = [
      chart('line', 'Line'),
      chart('map', 'RegionMap'),
      ...['a', 'b', 'c'].map((name) => chart(name, 'BigNumber')),
    ];
    const items = completeLayout([...charts, ...added], own);
    expect(rowsOf(items)).toEqual(['kpi 9, a 3', 'b 6, c 6', 'bar 5, line 7', 'map 12']);
    expect(coverage(items)).toEqual(new Set([1]));
  });

  it('should have the positions that the grid of the editor shows', () => {
    const next = seeded(7);
    for (let run = 0; run < 200; run++) {
      const all = randomCharts(next);
      const stored = all
        .slice(next(3))
        .map(({ name }) => ({ chart: name, x: next(7), y: next(60), w: 2 + next(5), h: 3 + next(15) }));
      const items = completeLayout(all, stored);
      const grid = items.map(({ chart: i, ...box }) => ({ i, ...box }));
      expect(verticalCompactor.compact(grid, COLUMNS)).toMatchObject(grid);
      expect(items).toEqual(
        expect.arrayContaining(stored.map(({ y: _, ...rest }) => expect.objectContaining(rest))),
      );
      expect(Math.max(...coverage(items))).toBe(1);
    }
  });
});
