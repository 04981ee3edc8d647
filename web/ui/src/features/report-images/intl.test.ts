import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { PlainCollator, PlainDateTimeFormat, PlainNumberFormat } from './intl.ts';

const DAY = { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' } as const;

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

/** Stands in for the JVM's locale data, whose own test compares it with `Intl`. */
beforeAll(() => {
  vi.stubGlobal('weirNumberSymbols', (locale: string, currency: string) => {
    const format = new Intl.NumberFormat(locale, currency ? { style: 'currency', currency } : {});
    const part = (type: string) => format.formatToParts(1_111_111.1).find((p) => p.type === type)?.value;
    const affixes = (value: number) => format.format(value).split(/1(?:[.,]0+)?/);
    const decimals = format.resolvedOptions().maximumFractionDigits;
    const decimal = (0.5).toLocaleString(locale)[1];
    return { decimal, group: part('group'), positive: affixes(1), negative: affixes(-1), decimals };
  });
  vi.stubGlobal('weirTime', (locale: string, _skeleton: string, time: number) =>
    new Intl.DateTimeFormat(locale, DAY).format(time),
  );
});
afterAll(() => vi.unstubAllGlobals());

it.each(['en-US', 'en-IN', 'de-DE', 'es-ES', 'fr-FR'])('formats numbers for %s as Intl does', (locale) => {
  const options: Intl.NumberFormatOptions[] = [
    {},
    { maximumFractionDigits: 4 },
    { maximumFractionDigits: 0 },
    { minimumFractionDigits: 2, maximumFractionDigits: 2 },
    { maximumSignificantDigits: 3 },
    { maximumFractionDigits: 12, maximumSignificantDigits: 15 },
  ];
  for (const currency of ['USD', 'EUR', 'JPY', 'KWD', 'CHF'])
    options.push(
      { style: 'currency', currency, maximumFractionDigits: 2 },
      { style: 'currency', currency, maximumSignificantDigits: 3 },
    );
  for (const option of options)
    for (const value of option.currency ? VALUES.filter(Number.isFinite) : VALUES)
      expect([option, new PlainNumberFormat(locale, option).format(value)]).toEqual([
        option,
        new Intl.NumberFormat(locale, option).format(value),
      ]);
});

it.each([
  ['en-US', 'May 1–19, 1998'],
  ['en-GB', '1–19 May 1998'],
  ['de-DE', '1.–19. Mai 1998'],
  ['ja-JP', '1998年5月1–19日'],
])('writes the month of a range of days once for %s', (locale, expected) => {
  const range = new PlainDateTimeFormat(locale, DAY).formatRange(Date.UTC(1998, 4, 1), Date.UTC(1998, 4, 19));
  expect(range).toBe(expected);
});

it('compares numbers in strings by their value', () => {
  const texts = ['10 to 12', '9 to 12', '9', '100', '2b', '2a'];
  expect(texts.sort(new PlainCollator().compare)).toEqual(['2a', '2b', '9', '9 to 12', '10 to 12', '100']);
});
