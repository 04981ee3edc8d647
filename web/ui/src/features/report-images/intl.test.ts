import { expect, it } from 'vitest';
import { PlainCollator, PlainDateTimeFormat, PlainNumberFormat } from './intl.ts';

const VALUES = [
  0,
  -0,
  1,
  -1,
  9.995,
  1.005,
  0.5,
  999.95,
  1234.5678,
  35_660_000,
  1e21,
  1e-7,
  -0.004,
  0.1 + 0.2,
  NaN,
  Infinity,
];

it('formats numbers as Intl does', () => {
  const options: Intl.NumberFormatOptions[] = [
    {},
    { maximumFractionDigits: 4 },
    { maximumFractionDigits: 0 },
    { minimumFractionDigits: 2, maximumFractionDigits: 2 },
    { maximumSignificantDigits: 3 },
    { maximumFractionDigits: 12, maximumSignificantDigits: 15 },
  ];
  for (const currency of Intl.supportedValuesOf('currency'))
    options.push(
      { style: 'currency', currency, maximumFractionDigits: 2 },
      { style: 'currency', currency, maximumSignificantDigits: 3 },
    );
  for (const option of options)
    for (const value of VALUES)
      expect([option, new PlainNumberFormat('en-GB', option).format(value)]).toEqual([
        option,
        new Intl.NumberFormat('en-GB', option).format(value),
      ]);
});

it('formats times as Intl does', () => {
  const day = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const second = { ...day, hour: '2-digit', minute: '2-digit', second: '2-digit' } as const;
  for (const option of [
    { year: 'numeric' } as const,
    { month: 'short', year: 'numeric' } as const,
    day,
    second,
  ])
    for (let at = Date.UTC(-10, 0, 1); at < Date.UTC(2030, 0, 1); at += 86_400_000 * 1000.123)
      expect(new PlainDateTimeFormat('en-GB', option).format(at)).toBe(
        new Intl.DateTimeFormat('en-GB', { ...option, timeZone: 'UTC' }).format(at),
      );
});

it('compares numbers in strings by their value', () => {
  const texts = ['10 to 12', '9 to 12', '9', '100', '2b', '2a'];
  expect(texts.sort(new PlainCollator().compare)).toEqual(['2a', '2b', '9', '9 to 12', '10 to 12', '100']);
});
