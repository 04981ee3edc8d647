import { describe, expect, it } from 'vitest';
import type { ChartSpec } from '../../api/types.ts';
import { tokensOf } from '../../ui/theme.ts';
import { cardSvg } from '../report-images/card.ts';
import { pivotColumns } from '../report-images/pivotColumns.ts';
import { caption } from './bigNumberText.ts';
import { buildOption } from './build.ts';
import type { ResultData } from './data.ts';
import { type ChartPlan, planChart } from './plan.ts';
import { measureWith } from './svgText.ts';

measureWith((text, size) => text.length * size * 0.55);

const SIZE = { width: 600, height: 300 };
const result = (types: Record<string, string>, rows: unknown[][]): ResultData => ({
  columns: Object.entries(types).map(([name, type]) => ({ name, type, nullable: true })),
  rows,
});
const sales = (rows: unknown[][]) => result({ a: 'VARCHAR', b: 'VARCHAR', n: 'DOUBLE', m: 'DOUBLE' }, rows);
const chart = (type: ChartSpec['type'], encoding: ChartSpec['encoding'], more: Partial<ChartSpec> = {}) =>
  ({ name: 'c', type, encoding, ...more }) as ChartSpec;
const range = (count: number) => Array.from({ length: count }, (_, i) => i);
const sum = (values: unknown[]) => values.reduce<number>((all, value) => all + (Number(value) || 0), 0);
const texts = (svg: string) => [...svg.matchAll(/>([^<]+)<\/text>/g)].map((match) => match[1]).join(' ');

interface Item {
  value?: unknown;
  children?: Item[];
}

/**
 * Returns the measure values that a chart actually renders, extracted from the renderer's own data
 * structures.
 */
function rendered(plan: ChartPlan): unknown[] {
  const { spec, data } = plan;
  if (spec.type === 'PivotTable')
    return pivotColumns(spec, data)
      .slice(1)
      .flatMap(({ cells }) => cells.map((c) => c.replace('−', '-').replaceAll(',', '')));
  if (spec.type === 'Table') return data.rows.map((row) => row[2]);
  if (spec.type === 'BigNumber') return [data.rows[0]?.[2]];
  const option = buildOption({ spec, data, tokens: tokensOf('light'), dark: false, ...SIZE });
  return (option?.series ?? [])
    .flatMap((series) => (series.links ?? series.data) as Item[])
    .flatMap((item) => item.children ?? [item])
    .map(({ value }) => (Array.isArray(value) ? value.at(-1) : value));
}

describe('every chart type, with random rows', () => {
  const COUNTRIES = ['FR', 'France', 'DE', 'IT', 'Atlantis'];
  const X = {
    VARCHAR: (i: number) => COUNTRIES[i] ?? `k${i}`,
    INTEGER: (i: number) => i,
    DATE: (i: number) => new Date(Date.UTC(2010, 0, 1 + i * 40)).toISOString().slice(0, 10),
  };
  const split = { x: 'a', series: 'b', y: ['n'] };
  const grid = { x: 'a', y: ['b'], value: 'n' };
  const parts = { x: 'a', value: 'n' };
  const CHARTS: Record<
    Exclude<ChartSpec['type'], 'Text' | 'Gauge'>,
    [keyof typeof X, ChartSpec['encoding']]
  > = {
    BigNumber: ['DATE', parts],
    TimeSeries: ['DATE', split],
    Line: ['INTEGER', split],
    Area: ['DATE', split],
    Bar: ['VARCHAR', split],
    HeatMap: ['VARCHAR', grid],
    Histogram: ['INTEGER', { x: 'a', y: ['n'] }],
    Scatter: ['INTEGER', split],
    Pie: ['VARCHAR', parts],
    Table: ['VARCHAR', {}],
    Calendar: ['DATE', parts],
    BoxPlot: ['VARCHAR', { x: 'a', y: ['m', 'm', 'm', 'm', 'n'] }],
    Funnel: ['VARCHAR', parts],
    Treemap: ['VARCHAR', { ...parts, series: 'b' }],
    Sankey: ['VARCHAR', grid],
    PointMap: ['INTEGER', { x: 'a', y: ['m'], value: 'n' }],
    RegionMap: ['VARCHAR', parts],
    PivotTable: ['VARCHAR', grid],
  };
  /** Matches the notices about rows that were combined or annotated rather than dropped. */
  const LOSSLESS = /added up|is the sum of|has the points of/;

  it.each(Object.entries(CHARTS))('should render the sum of %s or report the loss', (type, [x, encoding]) => {
    let seed = 36;
    const next = (bound: number) => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % bound;
    };
    let complete = 0;
    for (let round = 0; round < 80; round++) {
      const [duplicates, negative, nulls] = range(3).map(() => round > 0 && next(3) === 0);
      const categories = round === 0 ? 1 : ([1, 4, 30, 230][next(4)] ?? 1);
      const series = round === 0 ? 1 : ([1, 1, 3, 12][next(categories > 30 ? 3 : 4)] ?? 1);
      const maybe = (cell: unknown) => (nulls && next(8) === 0 ? null : cell);
      const rows = range(categories).flatMap((i) =>
        range(series).flatMap((j) =>
          range(duplicates ? 1 + next(2) : 1).map(() => [
            maybe(X[x](i)),
            maybe(`s${j}`),
            maybe(1 + next(90) - (negative ? 30 : 0)),
            1,
          ]),
        ),
      );
      const spec = chart(type as ChartSpec['type'], encoding, {
        stacked: next(2) === 0,
        horizontal: next(3) === 0,
        ...(next(6) === 0 && { limit: 2 + next(9) }),
      });
      const data = result({ a: x, b: 'VARCHAR', n: 'INTEGER', m: 'INTEGER' }, rows);
      const plan = planChart(spec, data, { ...SIZE, rowsMax: 200 });
      const total = sum(rendered(plan));

      if (type === 'BigNumber') expect(caption(plan), `round ${round}`).toMatch(/^(\d|A null)/);
      else
        expect(total, `round ${round}: the renderer omits nothing`).toBe(
          sum(plan.data.rows.map((r) => r[2])),
        );
      if (type === 'BigNumber' ? rows.length > 1 : plan.notices.some((notice) => !LOSSLESS.test(notice)))
        continue;
      expect(total, `round ${round}`).toBe(sum(rows.map((row) => row[2])));
      complete++;
    }
    expect(complete).toBeGreaterThan(0);
  });
});

describe('notices', () => {
  const grid = { x: 'a', y: ['b'], value: 'n' };
  const split = { x: 'a', series: 'b', y: ['n'] };
  const shops = sales(range(2).flatMap((q) => range(15).map((s) => [`Q${q}`, `shop ${s}`, 4, 0])));

  it('should refuse a pivot cell with two values, and show every measure', () => {
    const data = sales([
      ['tea', 'east', 5, 1],
      ['tea', 'east', 6, 1],
      ['tea', 'west', 7, 2],
    ]);
    const plan = planChart(chart('PivotTable', { ...grid, values: ['m'] }), data);
    expect(pivotColumns(plan.spec, plan.data).map(({ cells }) => cells)).toEqual([
      ['B', 'east', 'west'],
      ['N', '2 rows', '7'],
      ['M', '2 rows', '2'],
    ]);
    expect(plan.notices.join()).toContain('2 result rows not shown: different values for the same a, b.');
    expect(planChart(chart('HeatMap', { ...grid, values: ['m'] }), data).notices).toContain('Not shown: m.');
  });

  it('should count the columns of a wide pivot table', () => {
    const data = sales(range(130).map((i) => [`k${i}`, 'tea', i, 0]));
    expect(planChart(chart('PivotTable', grid), data).notices).toEqual([
      'Showing the first 100 of 130 columns.',
    ]);
  });

  it('should keep the height of a stack, and never add up unstacked series', () => {
    const stacked = planChart(chart('Bar', split, { stacked: true, limit: 1 }), shops);
    expect(sum(rendered(stacked))).toBe(60);
    expect(stacked.notices).toEqual([
      'Showing the first 1 of 2 categories.',
      'Other is the sum of 8 of 15 series.',
    ]);
    const grouped = planChart(chart('Bar', split), shops);
    expect(new Set(rendered(grouped))).toEqual(new Set([4]));
    expect(grouped.notices).toEqual(['Showing the largest 8 of 15 series.']);
  });

  it('should render the shares of a pie with a negative value, and the notice, into the image', () => {
    const data = sales([30, 10, -25].map((n, i) => [`k${i}`, '', n, 0]));
    const shown = texts(cardSvg(chart('Pie', { x: 'a', value: 'n' }), data, 600, 300, 'c'));
    expect(shown).toContain('k0 75.0%');
    expect(shown).toContain('1 negative value (total −25) not shown');
  });

  it.each(['Line', 'Table', 'Pie'] as const)(
    'should report a truncated result in the image of a %s',
    (type) => {
      const data = { ...sales(range(5).map((i) => [`k${i}`, '', i, 0])), truncated: true, totalRows: 12_000 };
      const spec = chart(type, { x: 'a', y: ['n'] });
      expect(texts(cardSvg(spec, data, 600, 300, 'c'))).toContain('first 5 of 12,000 rows');
      expect(planChart(spec, { ...data, totalRows: null }).notices[0]).toContain(
        'first 5 of more than 5 rows',
      );
    },
  );

  it('should name the period of a big number, but not of a repeated total', () => {
    const data = result({ year: 'DATE', n: 'INTEGER', total: 'INTEGER' }, [
      ['2023-01-01', 5, 12],
      ['2022-01-01', 7, 12],
    ]);
    const captionOf = (value: string) =>
      caption(planChart(chart('BigNumber', { x: 'year', y: ['n'], value }), data));
    expect([captionOf('n'), captionOf('total')]).toEqual(['2023', '']);
  });
});
