import { expect, it } from 'vitest';
import { dayRange, formatCell, formatNumber, setLocale, withDecimals } from './format.ts';
import { fieldLabel, humanize } from './labels.ts';
import { localTime, periodLabel } from './periods.ts';

it.each([
  ['category.categoryName', 'Category name'],
  ['categories.categoryName', 'Category name'],
  ['origin.name', 'Origin name'],
  ['customerID', 'Customer ID'],
  ['ORDER_DATE', 'Order date'],
  ['EBITDA', 'EBITDA'],
  ['iPhone', 'iPhone'],
  ['größe_qm', 'Größe qm'],
  ['Net Revenue', 'Net Revenue'],
  ['sum(a_b)', 'sum(a_b)'],
  ['_', '_'],
])('should label %s as %s', (name, label) => expect(humanize(name)).toBe(label));

it("should prefer a model's titles", () => {
  const titles = { src: 'Origin', 'src.iata': 'Code' };
  expect(['src.iata', 'src.cityName', 'constructor'].map((field) => fieldLabel(field, titles))).toEqual([
    'Code',
    'Origin city name',
    'Constructor',
  ]);
});

it('should name fiscal periods by the year in which they end', () => {
  const july = { fiscalYearStartMonth: 7 };
  expect([
    periodLabel(Date.UTC(2026, 6), 'Year', july),
    periodLabel(Date.UTC(2026, 6), 'Quarter', july),
    periodLabel(Date.UTC(2027, 3), 'Quarter', july),
    periodLabel(Date.UTC(2027, 3), 'Quarter'),
  ]).toEqual(['FY2027', 'Q1 FY2027', 'Q4 FY2027', 'Q2 2027']);
});

it("should convert only timestamps with a time zone to the calendar's zone", () => {
  const local = (cell: string, type: string, timeZone: string) =>
    new Date(localTime(cell, type, { timeZone }) ?? 0).toISOString().slice(0, 16);
  expect([
    local('2026-11-01T05:30:00Z', 'TIMESTAMP WITH TIME ZONE', 'America/New_York'),
    local('2026-11-01T06:30:00Z', 'TIMESTAMP WITH TIME ZONE', 'America/New_York'),
    local('2026-11-01T20:00:00Z', 'TIMESTAMP WITH TIME ZONE', 'Asia/Kathmandu'),
    local('2026-11-01T20:00:00', 'TIMESTAMP', 'Asia/Kathmandu'),
  ]).toEqual(['2026-11-01T01:30', '2026-11-01T01:30', '2026-11-02T01:45', '2026-11-01T20:00']);
});

it.each([
  ['en-US', '$1,234.56|$1.23k|−12,345,678,901,234,567.80|May 1–6, 1998'],
  ['en-GB', 'US$1,234.56|US$1.23k|−12,345,678,901,234,567.80|1–6 May 1998'],
  ['de-DE', '1.234,56 $|1,23k $|−12.345.678.901.234.567,80|1.–6. Mai 1998'],
])('should write numbers and dates for %s', (locale, expected) => {
  setLocale(locale);
  const texts = [
    ...[false, true].map((short) => formatNumber(1234.56, { kind: 'Money', unit: 'USD' }, short)),
    formatCell('-12345678901234567.80', 'DECIMAL(20,2)'),
    dayRange(Date.UTC(1998, 4, 1), Date.UTC(1998, 4, 6)),
  ];
  expect(texts.join('|').replace(/\s/g, ' ')).toBe(expected);
});

it('should not round a small value to zero', () => {
  const first = (...cells: number[]) => formatNumber(cells[0] ?? 0, withDecimals(null, cells));
  expect([first(0.00001234, 0.5), first(0.00012345, 0.00014), first(0.5, 1e-17)]).toEqual([
    '0.000012',
    '0.00012',
    '0.5',
  ]);
});

it('should give the numbers of a column the same decimal places', () => {
  const columns = [[1, 2], [1.5, 2], [596.79, 1055.67512], [0.00123456, 50], [0.1 + 0.2]];
  expect(columns.map((cells) => withDecimals(null, cells)?.decimals)).toEqual([undefined, 1, 2, 4, 1]);
});
