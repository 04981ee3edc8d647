import { describe, expect, it } from 'vitest';
import type { ChartSpec, FilterChoice } from '../../api/types.ts';
import { tokensOf } from '../../ui/theme.ts';
import { difference, downsample, splitUnit } from './bigNumberText.ts';
import { buildOption, summary } from './build.ts';
import { countryKey } from './countries.ts';
import { encoded, type ResultData, seriesOf } from './data.ts';
import { binWidth, fillGaps, shareBeyond } from './histogramOption.ts';
import './mapBundle.ts';
import { outlinesFor, viewOf, WORLD } from './mapView.ts';
import './moreEngine.ts';
import { hasCycle, sankeyOption } from './moreOptions.ts';
import { type ChartInput, escapeHtml, FADED, type Mark, niceStep } from './option.ts';
import { pieces } from './otherOptions.ts';
import { planChart } from './plan.ts';
import { crossFilterSelection, isValue, valueText } from './values.ts';

const column = (name: string, type: string) => ({ name, type, nullable: true });
const data = (columns: [string, string][], rows: unknown[][]): ResultData => ({
  columns: columns.map(([name, type]) => column(name, type)),
  rows,
});
const input = (
  spec: Partial<ChartSpec>,
  result: ResultData,
  { selected, ...more }: Partial<ChartInput> & { selected?: FilterChoice } = {},
): ChartInput => ({
  isSelected: crossFilterSelection({ name: 'c', type: 'Bar', ...spec }, result, selected),
  ...planChart({ name: 'c', type: 'Bar', ...spec }, result, { width: 600, height: 300 }),
  tokens: tokensOf('light'),
  dark: false,
  width: 600,
  height: 300,
  ...more,
});
const marks = (option: ReturnType<typeof buildOption>, series = 0) => option?.series[series]?.data as Mark[];

const airports = data(
  [
    ['origin', 'VARCHAR'],
    ['late', 'DOUBLE'],
  ],
  [
    ['ORD', 0.25],
    ['DFW', '0.22'],
    ['ATL', null],
  ],
);

describe('bars', () => {
  const spec: Partial<ChartSpec> = {
    encoding: { x: 'origin', y: ['late'] },
    crossFilter: { filter: 'origin', field: 'origin' },
  };

  it('should map every mark to its row', () => {
    const rendered = marks(buildOption(input(spec, airports)));
    expect(rendered.map((m) => [m.value, m.row])).toEqual([
      [0.25, 0],
      [0.22, 1],
      [null, -1],
    ]);
  });

  it('should fade marks outside the cross-filter, and highlight those beyond the threshold', () => {
    const t = tokensOf('light');
    const chosen = marks(buildOption(input(spec, airports, { selected: { values: ['ORD'] } })));
    expect(chosen.map((m) => m.itemStyle?.opacity)).toEqual([1, FADED, undefined]);
    const over = marks(buildOption(input({ ...spec, threshold: 0.23 }, airports)));
    expect(over.map((m) => m.itemStyle?.color)).toEqual([t.cat[1], t.cat[0], undefined]);
  });

  it('should render at most the limit', () => {
    expect(marks(buildOption(input({ ...spec, limit: 2 }, airports)))).toHaveLength(2);
  });

  it('should preserve a ranking, and sort times and numbers', () => {
    const categories = (type: string, cells: unknown[], more: Partial<ChartSpec> = {}) => {
      const rows = cells.map((cell, i) => [cell, 10 - i]);
      const option = buildOption(
        input(
          { encoding: { x: 'x', y: ['n'] }, ...more },
          data(
            [
              ['x', type],
              ['n', 'BIGINT'],
            ],
            rows,
          ),
        ),
      ) as unknown as { xAxis: { data: string[] }; yAxis: { data: string[] }[] };
      return more.horizontal ? option.yAxis[0]?.data : option.xAxis.data;
    };
    expect(categories('VARCHAR', ['b', 'a'])).toEqual(['b', 'a']);
    expect(categories('DATE', ['2025-02-01', '2025-01-01'])).toEqual(['Jan 2025', 'Feb 2025']);
    expect(categories('INTEGER', [2024, 2023])).toEqual(['2023', '2024']);
    expect(categories('INTEGER', [20_000, 10_000])).toEqual(['10000', '20000']);
    expect(categories('INTEGER', [20_000, 10_000], { horizontal: true })).toEqual(['20000', '10000']);
  });

  it('should highlight the selected mark, however its value is formatted', () => {
    const colors = (type: string, cells: unknown[], selected: FilterChoice) =>
      marks(
        buildOption(
          input(
            spec,
            data(
              [
                ['origin', type],
                ['late', 'INTEGER'],
              ],
              cells.map((cell) => [cell, 1]),
            ),
            { selected },
          ),
        ),
      ).map((mark) => mark.itemStyle?.opacity === 1);
    expect(colors('INTEGER', [1001, 1002], { values: ['1002'] })).toEqual([false, true]);
    const months = ['2025-01-01T00:00:00', '2025-02-01T00:00:00'];
    expect(colors('TIMESTAMP', months, { values: ['2025-02-01'] })).toEqual([false, true]);
    expect(colors('TIMESTAMP', months, { min: '2025-02-01', max: '2025-02-28' })).toEqual([false, true]);
    expect(colors('VARCHAR', ['', 'null', null], { values: [''] })).toEqual([true, false, false]);
    expect(colors('VARCHAR', ['', 'null', null], { values: [null] })).toEqual([false, false, true]);
  });

  it('should label the empty string', () => {
    const option = buildOption(
      input(
        spec,
        data(
          [
            ['origin', 'VARCHAR'],
            ['late', 'INTEGER'],
          ],
          [
            ['', 1],
            ['a', 2],
            ['a', 3],
          ],
        ),
      ),
    ) as unknown as { xAxis: { data: string[] } };
    expect(option.xAxis.data).toEqual(["''", 'a']);
  });
});

describe('values', () => {
  it('should be formatted as the engine does, and compared by value', () => {
    expect(valueText('2025-01-01T10:00:00', 'TIMESTAMP')).toBe('2025-01-01 10:00:00');
    expect(valueText(5, 'DOUBLE')).toBe('5.0');
    expect(isValue('1.50', 'DECIMAL(9,2)', '1.5')).toBe(true);
    expect(isValue('9007199254740993', 'BIGINT', '9007199254740992')).toBe(false);
    expect(isValue('007', 'VARCHAR', '7')).toBe(false);
    expect(isValue(0, 'INTEGER', '')).toBe(false);
  });
});

describe('lines', () => {
  const days = data(
    [
      ['day', 'DATE'],
      ['raw', 'DOUBLE'],
      ['mean', 'DOUBLE'],
    ],
    [
      ['2001-01-01', 1, 2],
      ['2001-01-02', 3, 4],
    ],
  );
  const spec: Partial<ChartSpec> = { type: 'TimeSeries', encoding: { x: 'day', y: ['raw', 'mean'] } };

  it('should render the first of several measures as bars, on a time axis', () => {
    const option = buildOption(input(spec, days));
    expect(option?.series.map((s) => s.type)).toEqual(['bar', 'line']);
    expect(marks(option)[0]?.value).toEqual([Date.UTC(2001, 0, 1), 1]);
  });

  it('should show the unfiltered line for comparison', () => {
    const option = buildOption(input(spec, days, { unfiltered: days }));
    expect(option?.series[0]).toMatchObject({ name: 'Unfiltered', silent: true });
  });

  it('should stack series by x rather than by index', () => {
    const kinds = data(
      [
        ['day', 'DATE'],
        ['kind', 'VARCHAR'],
        ['n', 'INTEGER'],
      ],
      [
        ['2025-01-03', 'a', 100],
        ['2025-01-01', 'a', 1],
        ['2025-01-02', 'a', 10],
        ['2025-01-03', 'b', 5],
        ['2025-01-02', 'b', 5],
      ],
    );
    const encoding = { x: 'day', y: ['n'], series: 'kind' };
    for (const type of ['Area', 'TimeSeries'] as const) {
      const option = buildOption(input({ type, stacked: true, encoding }, kinds));
      const heights = option?.series.map((_, i) => marks(option, i).map((m) => (m.value as number[])[1]));
      expect(heights).toEqual([
        [1, 10, 100],
        [0, 5, 5],
      ]);
    }
  });

  it('should sort points along the axis, regardless of the row order', () => {
    const line = (type: string, cells: unknown[]) => {
      const rows = cells.map((cell, i) => [cell, i]);
      const option = buildOption(
        input(
          { type: 'Line', encoding: { x: 'x', y: ['n'] } },
          data(
            [
              ['x', type],
              ['n', 'INTEGER'],
            ],
            rows,
          ),
        ),
      );
      return [
        (option as unknown as { xAxis: { type: string } }).xAxis.type,
        marks(option).map((m) => (m.value as number[])[1]),
      ];
    };
    expect(line('DATE', ['2025-01-03', '2025-01-01', '2025-01-02'])).toEqual(['time', [1, 2, 0]]);
    expect(line('INTEGER', [2003, 2001, 2010])).toEqual(['value', [1, 0, 2]]);
    expect(line('VARCHAR', ['10:00', '9:00'])).toEqual(['category', [1, 0]]);
    expect(line('VARCHAR', ['Tue', 'Mon', 'Sun'])).toEqual(['category', [1, 0, 2]]);
    expect(line('VARCHAR', ['small', 'large'])).toEqual(['category', [0, 1]]);
  });

  it('should split by the series column', () => {
    const long = data(
      [
        ['h', 'INTEGER'],
        ['g', 'VARCHAR'],
        ['v', 'DOUBLE'],
      ],
      [
        [1, 'a', 1],
        [1, 'b', 2],
        [2, 'a', 3],
      ],
    );
    const e = encoded({ name: 'c', type: 'Line', encoding: { x: 'h', y: ['v'], series: 'g' } }, long);
    expect(seriesOf(long, e).map((s) => [s.name, s.rows])).toEqual([
      ['a', [0, 2]],
      ['b', [1]],
    ]);
  });
});

describe('every type', () => {
  const any = data(
    [
      ['x', 'VARCHAR'],
      ['y', 'DOUBLE'],
      ['z', 'DOUBLE'],
    ],
    [],
  );
  it.each([
    'TimeSeries',
    'Line',
    'Area',
    'Bar',
    'HeatMap',
    'Histogram',
    'Scatter',
    'Pie',
    'BoxPlot',
    'Funnel',
    'Treemap',
    'Sankey',
    'PointMap',
    'RegionMap',
  ] as const)('should build %s without rows', (type) => {
    const option = buildOption(input({ type, encoding: { x: 'x', y: ['y'], value: 'z' } }, any));
    expect(option?.series.length).toBeGreaterThan(0);
  });

  it('should leave big numbers and tables to HTML', () => {
    expect(buildOption(input({ type: 'BigNumber' }, any))).toBeNull();
    expect(buildOption(input({ type: 'Table' }, any))).toBeNull();
  });
});

describe('measures', () => {
  it('should have integer ticks for integers, and end percentages at 100%', () => {
    const axis = (more: Partial<ChartSpec>, values: number[]) =>
      (
        buildOption(
          input(
            { encoding: { x: 'x', y: ['n'] }, ...more },
            data(
              [
                ['x', 'VARCHAR'],
                ['n', 'DOUBLE'],
              ],
              values.map((value, i) => [`x${i}`, value]),
            ),
          ),
        ) as unknown as { yAxis: [{ minInterval?: number; max?: (e: { max: number }) => number | null }] }
      ).yAxis[0];
    expect(axis({}, [1, 2]).minInterval).toBe(1);
    expect(axis({}, [1, 2.5]).minInterval).toBeUndefined();
    const share = axis({ format: { kind: 'Percent' } }, [0.9]);
    expect([share.max?.({ max: 0.9 }), share.max?.({ max: 0.4 })]).toEqual([1, null]);
  });
});

describe('Sankey', () => {
  it('should use separate source and target nodes for cyclic links', () => {
    expect(
      hasCycle([
        { source: 'a', target: 'b' },
        { source: 'b', target: 'c' },
      ]),
    ).toBe(false);
    expect(
      hasCycle([
        { source: 'a', target: 'b' },
        { source: 'b', target: 'a' },
      ]),
    ).toBe(true);
    const flights = data(
      [
        ['origin', 'VARCHAR'],
        ['destination', 'VARCHAR'],
        ['n', 'INTEGER'],
      ],
      [
        ['ORD', 'DFW', 5],
        ['DFW', 'ORD', 4],
      ],
    );
    const option = sankeyOption(
      input({ type: 'Sankey', encoding: { x: 'origin', y: ['destination'], value: 'n' } }, flights),
    );
    expect(option.series[0]?.data).toHaveLength(4);
  });
});

describe('maps', () => {
  it('should recognize countries by name and by code', () => {
    const germany = countryKey('Germany');
    expect(germany).toBe('276');
    expect(['DE', 'deu', '276', 276].map(countryKey)).toEqual(Array(4).fill(germany));
    expect(countryKey('U.S.A.')).toBe(countryKey('United States'));
    expect(countryKey('Côte d’Ivoire')).toBe(countryKey("Cote d'Ivoire"));
    expect([4, 'xk', 'Atlantis', '', null].map(countryKey)).toEqual([
      countryKey('Afghanistan'),
      'Kosovo',
      undefined,
      undefined,
      undefined,
    ]);
  });

  it('should color the countries of the rows', () => {
    const visits = data(
      [
        ['country', 'VARCHAR'],
        ['n', 'BIGINT'],
      ],
      [
        ['France', 3],
        ['Atlantis', 5],
        ['IT', 2],
      ],
    );
    const option = buildOption(input({ type: 'RegionMap', encoding: { x: 'country', value: 'n' } }, visits));
    expect(marks(option).map((m) => [m.value, m.row])).toEqual([
      [3, 0],
      [2, 1],
    ]);
  });

  it('should position points, and omit those without valid coordinates', () => {
    const places = data(
      [
        ['lon', 'DOUBLE'],
        ['lat', 'DOUBLE'],
        ['n', 'BIGINT'],
      ],
      [
        [-87.9, 41.97, 9],
        [null, 1, 1],
        [200, 10, 1],
      ],
    );
    const option = buildOption(
      input({ type: 'PointMap', encoding: { x: 'lon', y: ['lat'], size: 'n' } }, places),
    );
    expect(marks(option).map((m) => [m.value, m.row])).toEqual([[[-87.9, 41.97], 0]]);
  });

  it('should fit all points to the aspect ratio of the card', () => {
    const view = viewOf({ west: 5, south: 47, east: 15, north: 55 }, 600, 300);
    expect(view.west).toBeLessThan(5);
    expect(view.north).toBeGreaterThan(55);
    const short = Math.cos((51 * Math.PI) / 180);
    expect(((view.east - view.west) * short) / (view.north - view.south)).toBeCloseTo(2);
    expect(outlinesFor(view).name).not.toBe('world');
    expect(outlinesFor(viewOf(WORLD, 600, 300)).name).toBe('world');
  });
});

describe('histogram', () => {
  it('should show a gap for a missing bin', () => {
    const bin = (start: number, row: number) => ({ start, label: `${start}`, count: 1, row });
    expect(fillGaps([bin(20, 0), bin(0, 1), bin(5, 2)]).map((b) => [b.start, b.count])).toEqual([
      [0, 1],
      [5, 1],
      [10, 0],
      [15, 0],
      [20, 1],
    ]);
  });

  it('should not create a bin for null', () => {
    expect(fillGaps([])).toEqual([]);
  });

  it('should compute the bin width and the share beyond the threshold', () => {
    expect(binWidth([10, 0, 5, 20])).toBe(5);
    expect(
      shareBeyond(
        [
          [0, 30],
          [15, 10],
        ],
        15,
      ),
    ).toBe(0.25);
  });
});

describe('heat map', () => {
  it('should split the values into round steps that cover them', () => {
    const list = pieces([0.02, 0.58], ['a', 'b', 'c', 'd', 'e', 'f', 'g'], String);
    expect(list.map((p) => p.gte)).toEqual([0, 0.1, 0.2, 0.3, 0.4, 0.5]);
    expect(list.at(-1)).toMatchObject({ label: '0.5+' });
    expect(pieces([11, 11], ['a', 'b', 'c', 'd'], String).map((p) => p.label)).toEqual(['11']);
  });

  it('should use round steps', () => {
    expect(niceStep(0, 0.58, 6)).toBeCloseTo(0.1);
    expect(niceStep(0, 9000, 6)).toBe(2000);
    expect(niceStep(5, 5, 6)).toBeGreaterThan(0);
  });
});

describe('big numbers', () => {
  it('should separate number and unit', () => {
    expect(splitUnit({ name: 'c', type: 'BigNumber', format: { kind: 'Percent' } }, 0.2089)).toEqual({
      number: '20.9',
      unit: '%',
    });
    expect(splitUnit({ name: 'c', type: 'BigNumber', format: { unit: 'min', decimals: 1 } }, 6.71)).toEqual({
      number: '6.7',
      unit: 'min',
    });
    expect(
      splitUnit({ name: 'c', type: 'BigNumber', format: { compact: true, decimals: 2 } }, 35_657_417),
    ).toEqual({ number: '35.66', unit: 'M' });
  });

  it('should compare percentages in points and others in percent', () => {
    const share: ChartSpec = { name: 'c', type: 'BigNumber', format: { kind: 'Percent' } };
    expect(difference(share, 0.2553, 0.2089)).toBe('+4.6 pp');
    expect(difference({ ...share, format: {} }, 75, 100)).toBe('−25.0%');
    expect(difference({ ...share, format: {} }, 830, 2_949_089)).toBe('−99.97%');
  });

  it('should downsample a long trend without changing its level', () => {
    const course = downsample(
      Array.from({ length: 1000 }, (_, i) => i),
      10,
    );
    expect(course).toHaveLength(10);
    expect(course[0]).toBeCloseTo(49.5);
  });
});

describe('escaping and summaries', () => {
  it('should not let a value become markup in a tooltip', () => {
    expect(escapeHtml('<img onerror="x">')).toBe('&lt;img onerror=&quot;x&quot;&gt;');
  });

  it('should summarize a chart for screen readers', () => {
    const spec: ChartSpec = {
      name: 'c',
      title: 'By origin',
      type: 'Bar',
      encoding: { x: 'origin', y: ['late'] },
      format: { kind: 'Percent' },
    };
    expect(summary(spec, airports)).toBe(
      'By origin. Late, 3 points. Lowest 22.0% at DFW, highest 25.0% at ORD.',
    );
  });
});
