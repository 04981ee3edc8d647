import { describe, expect, it } from 'vitest';
import type { StructuredQuery } from '../../api/structured.ts';
import { dayRange, setLocale } from '../../ui/format.ts';
import { tokensOf } from '../../ui/theme.ts';
import { documentOf } from '../report-images/document.ts';
import { chart, draw, reportTexts, result } from '../report-images/testingCharts.ts';
import { caption } from './bigNumberText.ts';
import { cellPainter, RULE_COLORS } from './cellColors.ts';
import { configuredColor, valueColors } from './colors.ts';
import { columnLabels } from './columnLabels.ts';
import type { RenderSpec } from './data.ts';
import { describeFilters } from './describeFilters.ts';
import { rangeNotices } from './incomplete.ts';
import { viewOf, WORLD } from './mapView.ts';
import type { ChartInput } from './option.ts';
import { planChart } from './plan.ts';
import { initialState } from './planRows.ts';

const USD = { kind: 'Money', unit: 'USD' } as const;
const month = { field: 'order.orderDate', name: 'month', grain: 'Month' } as const;
const revenue = { measure: 'revenue' };
const previous = { ...revenue, name: 'previous_revenue', calculation: 'PreviousPeriod' } as const;
const query = (more: Partial<StructuredQuery>) => ({
  structuredQuery: { model: 'sales', dimensions: [month], measures: [revenue, previous], ...more },
  formats: { revenue: USD, previous_revenue: USD },
});
const months = result(
  { month: 'TIMESTAMP', revenue: 'DOUBLE', previous_revenue: 'DOUBLE', _incomplete: 'VARCHAR' },
  [
    ['1998-05-01T00:00:00', 75, 100, '1998-05-06'],
    ['1998-04-01T00:00:00', 500, 400, null],
    ['1998-03-01T00:00:00', 400, 300, null],
  ],
);
const trend = { x: 'month', y: ['revenue'], compare: 'previous_revenue' };
const ends = (data: { value: unknown }[]) => data.map(({ value }) => [value].flat().at(-1));

it('should say that a century has too many empty hours to show', () => {
  const data = result({ hour: 'TIMESTAMP', revenue: 'DOUBLE' }, [
    ['1926-01-01T00:00:00', 1],
    ['2026-01-01T05:00:00', 2],
  ]);
  const hourly = query({ dimensions: [{ ...month, name: 'hour', grain: 'Hour' }], measures: [revenue] });
  expect(planChart(chart('Line', { x: 'hour', y: ['revenue'] }, hourly), data).notices).toEqual([
    expect.stringContaining('Use a coarser time grain'),
  ]);
});

describe('labels', () => {
  it('should apply the color of a value in every locale', () => {
    const data = result({ rate: 'DOUBLE', n: 'INTEGER' }, [
      [1.5, 1],
      [2.5, 2],
    ]);
    const spec = chart(
      'Pie',
      { x: 'rate', y: ['n'] },
      { display: { percent: false, labels: false, colors: [{ value: '1.5', color: '#123456' }] } },
    );
    const input = { spec, data, tokens: tokensOf('light') } as ChartInput;
    setLocale('de-DE');
    try {
      expect(valueColors(input, 0, ['1,5', '2,5'])[0]).toBe('#123456');
      expect(configuredColor(input, 0, '1,5')).toBe('#123456');
    } finally {
      setLocale('en-GB');
    }
  });

  it('should label columns by their definitions, unless the author has named them', () => {
    const measures = [
      previous,
      { aggregate: 'Average', field: 'product.unitPrice', name: 'average_product_unitPrice' },
      { aggregate: 'Sum', field: 'qty', name: 'units_sold' },
    ] as const;
    const spec = query({ dimensions: [{ ...month, grain: 'Week' }], measures: [...measures] });
    expect(Object.values(columnLabels(spec, { revenue: 'Net sales' }))).toEqual([
      'Week',
      'Net sales, previous week',
      'Average product unit price',
      'Units sold',
    ]);
  });

  it('should describe filters, on a report card too', () => {
    const spec = query({
      filters: [
        { field: 'order.shipCountry', operator: 'NotIn', values: ['USA'], group: 'a' },
        { field: 'qty', operator: 'Range', min: '10000', group: 'a' },
        { field: 'order.orderDate', operator: 'DateRange', min: 'today-29d', max: 'today' },
      ],
    });
    const texts = [
      'Order ship country is not USA or qty is at least 10,000',
      'Order date is in the last 30 days',
    ];
    expect(describeFilters(spec)).toEqual(texts);
    const card = reportTexts(chart('Line', trend, { ...spec, notices: ['A caveat.'] }), months).join(' ');
    expect(card).toContain(texts.join(' · '));
    expect(card).toContain('A caveat.');
  });

  it("should show timestamps in the calendar's zone", () => {
    const data = result({ at: 'TIMESTAMP WITH TIME ZONE' }, [['2026-01-31T20:15:00Z']]);
    expect(reportTexts(chart('Table', {}, { calendar: { timeZone: 'Asia/Tokyo' } }), data)).toContain(
      '1 Feb 2026, 05:15',
    );
  });
});

describe('an incomplete period', () => {
  it('should be compared with the same days on a number card', () => {
    setLocale('en-US');
    const plan = planChart(chart('BigNumber', { ...trend, value: 'revenue' }, query({})), months);
    expect(caption(plan)).toBe('May 1–6, 1998 · −25.0% vs the same days of Apr 1998 ($100.00)');
  });

  it('should be named on a number card that compares a date range', () => {
    const card = chart(
      'BigNumber',
      { value: 'revenue', compare: 'previous_revenue' },
      query({ dimensions: [] }),
    );
    const captionOf = (mark: string | null) =>
      caption(
        planChart(
          card,
          result({ revenue: 'DOUBLE', previous_revenue: 'DOUBLE', _incomplete: 'VARCHAR' }, [
            [75, 100, mark],
          ]),
        ),
      );
    expect(captionOf('1998-05-06')).toMatch(/The data ends on .*1998, so equal parts are compared/);
    expect(captionOf(null)).not.toContain('equal parts');
  });

  it('should name the day on which the data begins if that comparison is shown', () => {
    const columns = { year: 'DATE', previous: 'DOUBLE', _incomplete: 'VARCHAR', _begins: 'VARCHAR' };
    const rows = [
      ['1997-01-01', 31, null, '1996-12-01'],
      ['1998-01-01', 365, null, null],
    ];
    const stateOf = (type: 'Table' | 'BigNumber', count: number) =>
      initialState({ name: 'c', type }, result(columns, rows.slice(0, count)));
    expect(stateOf('Table', 2).data.columns).toHaveLength(2);
    expect(stateOf('Table', 2).notices).toEqual([expect.stringMatching(/The data begins on .*1996/)]);
    expect(stateOf('BigNumber', 1).notices).toHaveLength(1);
    expect(stateOf('BigNumber', 2).notices).toEqual([]);
  });

  function comparing(ranges: string) {
    const [first = '', last = '', earlierFirst = '', earlierLast = ''] = ranges.split(/ to | with /);
    const notice = 'Any wording.';
    return { notices: [notice], comparedRanges: [{ first, last, earlierFirst, earlierLast, notice }] };
  }

  it.each([
    ['1998-05-01 to 1998-05-31 with 1998-04-01 to 1998-04-30', undefined, '1998-04-30'],
    ['1998-05-01 to 1998-05-31 with 1998-04-01 to 1998-04-30', '1998-05-06', '1998-04-06'],
    ['1998-03-01 to 1998-03-31 with 1998-02-01 to 1998-02-28', '1998-03-30', '1998-02-28'],
    ['1998-04-01 to 1998-06-30 with 1998-01-01 to 1998-03-31', '1998-04-30', '1998-01-31'],
    ['1998-03-02 to 1998-03-11 with 1998-02-20 to 1998-03-01', '1998-03-04', '1998-02-22'],
  ])('should narrow %s to the days that were read, through %s', (ranges, through, last) => {
    const spec = chart('Table', {}, comparing(ranges));
    const data = { ...result({}, []), ...(through && { rangeThrough: Date.parse(through) }) };
    const read = dayRange(Date.parse(ranges.slice(30, 40)), Date.parse(last));
    expect(rangeNotices(spec, data)[0]).toBe(`The earlier range is ${read}.`);
  });

  it('should not take a date measure for the period of a compared range', () => {
    const latest = { aggregate: 'Max', field: 'order_date', name: 'latest' } as const;
    const table = chart(
      'Table',
      {},
      {
        ...query({ dimensions: [], measures: [revenue, previous, latest] }),
        ...comparing('1998-05-01 to 1998-05-31 with 1998-04-01 to 1998-04-30'),
      },
    );
    const data = result(
      { revenue: 'DOUBLE', previous_revenue: 'DOUBLE', latest: 'DATE', _incomplete: 'VARCHAR' },
      [[75, 100, '1998-05-06', '1998-05-06']],
    );
    expect(planChart(table, data).notices).toEqual([
      `The earlier range is ${dayRange(Date.parse('1998-04-01'), Date.parse('1998-04-06'))}.`,
      expect.stringContaining('so equal parts are compared'),
    ]);
  });

  it('should be dashed in a line, and lighter as a bar', () => {
    const line = draw(chart('Line', trend, query({})), months);
    expect(line.series.map(({ name, data }) => [name, ends(data)])).toEqual([
      ['Previous month', [300, 400, 100]],
      ['Revenue', [400, 500, 75]],
      ['Revenue', [400, 500, null]],
      ['Revenue', [null, 500, 75]],
    ]);
    expect(line.series.at(-1)?.lineStyle.type).toBeDefined();
    expect(line.notes).toEqual(['May 1998 is incomplete: through 6 May 1998.']);
    const [bars] = draw(chart('Bar', { x: 'month', y: ['revenue'] }, query({})), months).series;
    expect(bars?.data.map(({ itemStyle }) => itemStyle?.opacity)).toEqual([1, 1, 0.4]);
  });

  it.each(['Table', 'PivotTable'] as const)(
    'should have an asterisk in a %s, without the marker column',
    (type) => {
      const texts = reportTexts(chart(type, { x: 'month', value: 'revenue' }, query({})), months);
      expect(texts).toEqual(
        expect.arrayContaining(['Apr 1998', 'May 1998*', '* May 1998 is incomplete: through 6 May 1998.']),
      );
      expect(texts.join()).not.toMatch(/Incomplete|1998-/);
    },
  );
});

describe('series', () => {
  const sums = (days: string[]) =>
    result(
      { d: 'DATE', n: 'INTEGER' },
      days.map((day) => [day, 1]),
    );
  const xy = { x: 'd', y: ['n'] };

  it.each(['Bar', 'Line'] as const)('should leave the empty periods of a SQL %s chart empty', (type) => {
    const values = (days: string[]) => ends(draw(chart(type, xy), sums(days)).series[0]?.data ?? []);
    expect(values(['2025-02-01', '2025-03-01', '2025-06-01'])).toEqual([1, 1, null, null, 1]);
    expect(values(['2025-01-06', '2025-01-13', '2025-01-27'])).toEqual([1, 1, null, 1]);
    expect(values(['2025-01-06', '2025-01-09', '2025-01-27'])).toEqual([1, 1, 1]);
  });

  it('should not show the periods beyond the limit as empty', () => {
    const ranked = sums(['2025-01-01', '2025-05-01', '2025-02-01', '2025-03-01', '2025-04-01']);
    expect(ends(draw(chart('Bar', xy, { limit: 2 }), ranked).series[0]?.data ?? [])).toEqual([1, 1]);
  });

  it('should say when the empty periods of a bar chart do not fit', () => {
    const { notices } = draw(chart('Bar', xy), sums(['1925-01-01', '1925-01-02', '2025-01-01']));
    expect(notices).toEqual(['Periods without rows are left out, because there is no room for them.']);
  });

  it('should draw a moving average as a line in the color of its bars', () => {
    const average = {
      ...revenue,
      name: 'moving_average_revenue',
      calculation: 'MovingAverage',
      periods: 3,
    } as const;
    const data = result({ month: 'DATE', revenue: 'DOUBLE', [average.name]: 'DOUBLE' }, [
      ['1998-04-01', 5, 4],
    ]);
    const spec = chart(
      'Bar',
      { x: 'month', y: ['revenue', average.name] },
      query({ measures: [revenue, average] }),
    );
    expect(draw(spec, data).series.map((s) => [s.name, s.type, s.itemStyle.color])).toEqual([
      ['Revenue', 'bar', '#2F55D4'],
      ['3-month average', 'line', '#2F55D4'],
    ]);
  });

  it('should shorten an Other that dwarfs a ranking, and cut no name', () => {
    const data = result({ product: 'VARCHAR', n: 'INTEGER', _grouping: 'VARCHAR' }, [
      ['Original Frankfurter grüne Soße', 10, 'v'],
      [null, 900, 'o'],
    ]);
    const spec = chart('Bar', { x: 'product', y: ['n'] }, { horizontal: true });
    expect(ends(draw(spec, data).series[0]?.data ?? [])).toEqual([10, 12]);
    expect(reportTexts(spec, data)).toEqual(
      expect.arrayContaining(['Original Frankfurter grüne Soße', '900', 'The bar of Other is shortened.']),
    );
  });

  it('should not warn of the limit of a ranking', () => {
    const data = result(
      { product: 'VARCHAR', revenue: 'DOUBLE' },
      ['a', 'b', 'c'].map((name, i) => [name, 3 - i]),
    );
    const sorted = query({
      dimensions: [{ field: 'product' }],
      measures: [revenue],
      sort: [{ by: 'revenue', descending: true }],
    });
    const spec = chart('Bar', { x: 'product', y: ['revenue'] }, { ...sorted, horizontal: true, limit: 2 });
    const { notices, notes } = draw(spec, data);
    expect([notices, notes]).toEqual([[], ['Top 2 of 3.']]);
  });

  it('should center the world if the data is on several continents', () => {
    const { west, east } = viewOf({ west: -141, south: -55, east: 31, north: 71 }, 570, 260);
    expect((west + east) / 2).toBeCloseTo((WORLD.west + WORLD.east) / 2);
  });
});

it('should show a filtered sum as a share, and a range against the range before', () => {
  const one = (n: number) => result({ n: 'INTEGER' }, [[n]]);
  const text = (more: Partial<RenderSpec>) =>
    caption(planChart(chart('BigNumber', { value: 'n' }, more), one(11)), one(100));
  expect([
    text({ additive: ['n'] }),
    text({ sql: 'SELECT count(*) AS n' }),
    text({ sql: 'SELECT avg(x) AS n' }),
  ]).toEqual(['11.0% of all (100)', '11.0% of all (100)', '−89.0% vs all (100)']);
  const range = chart('BigNumber', { value: 'revenue', compare: previous.name }, query({ dimensions: [] }));
  const data = result({ revenue: 'DOUBLE', previous_revenue: 'DOUBLE' }, [[110, 100]]);
  expect(caption(planChart(range, data))).toBe('+10.0% vs the period before (US$100.00)');
});

describe('a gauge', () => {
  const goals = (...rows: unknown[][]) => result({ team: 'VARCHAR', n: 'INTEGER', goal: 'INTEGER' }, rows);

  it.each(['Arc', 'Bar'] as const)('should not round a missed target to 100%% as a %s', (shape) => {
    const spec = chart('Gauge', { value: 'n' }, { display: { gauge: { target: 10_000, shape } } });
    expect(reportTexts(spec, goals(['a', 9999, 0]))).toEqual(['c', '9,999', '99.9% of 10,000']);
  });

  it('should not round its target', () => {
    const display = { gauge: { target: 0.9995 } };
    const spec = chart('Gauge', { value: 'n' }, { format: { kind: 'Percent' }, display });
    expect(reportTexts(spec, result({ n: 'DOUBLE' }, [[0.5]]))).toContain('50.0% of 99.95%');
  });

  it('should show a bar for each row, and report the targets that it cannot use', () => {
    const spec = chart('Gauge', { x: 'team', value: 'n', compare: 'goal' });
    const { series, notices } = draw(spec, goals(['a', 5, 10], ['b', 30, 20], ['c', 1, 0], ['d', 1, null]));
    expect(ends(series[0]?.data ?? [])).toEqual([0.5, 1.5, 0, 0]);
    expect(notices).toEqual(['No progress is shown for 2 targets of null, zero or less.']);
  });
});

describe('conditional colors', () => {
  const numbers = result({ n: 'INTEGER' }, [[-10], [0], [10], [null]]);
  type Colors = Omit<NonNullable<NonNullable<RenderSpec['display']>['cellColors']>[number], 'column'>;
  const table = (colors: Colors) =>
    chart('Table', {}, { display: { cellColors: [{ column: 'n', ...colors }] } });

  it('should apply the first matching rule, and explain the rules', () => {
    const spec = table({
      rules: [
        { operator: 'LessThan', value: 0, color: 'Red' },
        { operator: 'AtMost', value: 0, color: 'Amber' },
      ],
    });
    const t = tokensOf('light');
    expect(numbers.rows.map((row) => cellPainter(spec, numbers, t)(row, 0)?.color)).toEqual([
      t.bad,
      t.warn,
      undefined,
      undefined,
    ]);
    expect(reportTexts(spec, numbers)).toContain('N: red if less than 0; amber if at most 0.');
  });

  it.each([
    [9007199254740992, '9007199254740992', '9007199254740993'],
    [1e21, '1000000000000000000000', '1000000000000000000001'],
    [-0.1, '-0.10', '-0.09999999999999999999'],
  ])('should compare every digit of a cell with %d', (value, equal, greater) => {
    const data = result({ n: 'DECIMAL' }, [[equal], [greater]]);
    const t = tokensOf('light');
    const paint = cellPainter(table({ rules: [{ operator: 'GreaterThan', value, color: 'Red' }] }), data, t);
    expect(data.rows.map((row) => paint(row, 0)?.color)).toEqual([undefined, t.bad]);
  });

  it.each(['light', 'dark'] as const)('should have a contrast of 4.5:1 in the %s theme', (theme) => {
    const luminance = (hex: string) =>
      [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
        const channel = Number.parseInt(hex.slice(1 + 2 * i, 3 + 2 * i), 16) / 255;
        return sum + weight * (channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4);
      }, 0.05);
    const all: Colors[] = [
      { scale: 'Sequential' },
      { scale: 'Diverging' },
      ...RULE_COLORS.map((color): Colors => ({ rules: [{ operator: 'AtLeast', value: -10, color }] })),
    ];
    for (const colors of all)
      for (const row of numbers.rows.slice(0, 3)) {
        const { background = '', color = '' } =
          cellPainter(table(colors), numbers, tokensOf(theme))(row, 0) ?? {};
        const ratio = luminance(background) / luminance(color);
        expect(Math.max(ratio, 1 / ratio), JSON.stringify(colors)).toBeGreaterThanOrEqual(4.5);
      }
  });
});

describe('a PDF', () => {
  const pagesOf = (charts: RenderSpec[], data = months, grain: string | null = null) =>
    documentOf({
      grain,
      title: 'T',
      note: '',
      flow: false,
      paged: true,
      spec: { charts: charts.map((spec, i) => ({ ...spec, name: `c${i}` })), layout: [] },
      answers: Object.fromEntries(charts.map((_, i) => [`c${i}`, data])),
    });

  it('should fit a row of numbers and four charts on one page, and list the numbers', () => {
    const number = chart('BigNumber', { ...trend, value: 'revenue' }, query({}));
    const pages = pagesOf([number, number, ...Array<RenderSpec>(4).fill(chart('Line', trend, query({})))]);
    expect(pages.map(({ figures }) => figures.map(({ value }) => value))).toEqual([['US$75.00', 'US$75.00']]);
  });

  it('should label the periods of the switched grain', () => {
    const [page] = pagesOf([chart('Table', {}, query({}))], months, 'Week');
    expect(page?.svg).toContain('>Week of 1 Apr 1998<');
  });

  it('should number the pages of the appendix too', () => {
    const pages = pagesOf([chart('Table', {})], result({ n: 'INTEGER' }, Array(40).fill([1])));
    expect(pages.map(({ svg }) => />(\d \/ \d)</.exec(svg)?.[1])).toEqual(['1 / 3', '2 / 3', '3 / 3']);
  });

  it('should repeat a table whose strings do not fit its card', () => {
    const long = 'x'.repeat(55);
    const data = result({ a: 'VARCHAR', b: 'VARCHAR', c: 'VARCHAR', d: 'VARCHAR' }, [Array(4).fill(long)]);
    expect(pagesOf([chart('Table', {})], data).at(-1)?.svg).toContain(`>${long}<`);
  });

  it('should cut no total in a narrow card', () => {
    const data = result({ k: 'VARCHAR', revenue: 'DOUBLE', _grouping: 'VARCHAR' }, [
      ['a', 1_354_458.59, 'v'],
      [null, 1_354_458.59, 't'],
    ]);
    const spec = chart('PivotTable', { x: 'k', value: 'revenue' }, { format: USD });
    expect(
      reportTexts(spec, data, { width: 120, height: 200 }).filter((text) => text?.startsWith('US$')),
    ).toEqual(['US$1,354,458.59', 'US$1,354,458.59']);
  });
});
