/**
 * A minimal polyfill of `Intl`, for the JavaScript engine that renders report images on the server. The server
 * provides the data of the locale.
 */

/** The symbols of a number format. Each sign has the text before and after the digits. */
export interface NumberSymbols {
  decimal: string;
  group: string;
  positive: string[];
  negative: string[];
  /** The usual number of decimal places of the currency. */
  decimals: number;
}

declare global {
  /** Returns the symbols of a locale for a currency, or with an empty code for plain numbers. */
  var weirNumberSymbols: (locale: string, currency: string) => NumberSymbols;
  /** Formats the fields of a CLDR skeleton, such as `yMMMd`, in UTC. */
  var weirTime: (locale: string, skeleton: string, epochMillis: number) => string;
}

// The JVM lacks two rules of CLDR: these locales do not group four digits, or group by two after the first three.
const GROUPS_FROM_FIVE = /^(es(-ES)?|pt-PT|(be|bg|et|hu|hy|ka|lv|pl|sl|sq)(-.*)?|it(-IT)?)$/;
const GROUPS_BY_TWO = /^(bn|gu|hi|ml|mr|or|pa|ta|te)\b|-IN$/;

/**
 * Rounds the shortest decimal representation of `value`, and returns its digits and the position of the
 * decimal point. `keep` maps that position to the number of digits to retain.
 */
function rounded(value: number, keep: (point: number) => number): { digits: string; point: number } {
  const [mantissa = '', exponent = '0'] = value.toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const point = Number(exponent) + 1;
  const count = keep(point);
  if (count >= digits.length) return { digits, point };
  const retained = digits.slice(0, Math.max(0, count));
  if (count < 0 || digits.charAt(count) < '5') return { digits: retained, point };
  const up = String(BigInt(retained || '0') + 1n).padStart(retained.length, '0');
  return { digits: up, point: point + up.length - retained.length };
}

/** A polyfill of `Intl.NumberFormat`. @internal */
export class PlainNumberFormat {
  private readonly symbols: NumberSymbols;

  constructor(
    private readonly locale: string,
    private readonly options: Intl.NumberFormatOptions = {},
  ) {
    this.symbols = weirNumberSymbols(locale, options.currency?.toUpperCase() ?? '');
  }

  format(value: number | bigint): string {
    const negative = value < 0 || Object.is(value, -0);
    const size = negative ? -value : value;
    const digits = typeof size === 'bigint' ? this.grouped(String(size)) : this.digits(size);
    const [prefix = '', suffix = ''] = negative ? this.symbols.negative : this.symbols.positive;
    const apart = /[A-Za-z.]$/.test(prefix) && /^\d/.test(digits);
    return `${prefix}${apart ? '\u00a0' : ''}${digits}${suffix}`;
  }

  private digits(value: number): string {
    if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : '∞';
    const { style, maximumSignificantDigits: significant, minimumFractionDigits: least } = this.options;
    const defaults = style === 'currency' ? this.symbols.decimals : 3;
    const most = this.options.maximumFractionDigits ?? Math.max(least ?? 0, defaults);
    const fill = significant ? 0 : (least ?? (style === 'currency' ? Math.min(defaults, most) : 0));
    const { digits, point } = rounded(value, (at) => significant ?? at + most);
    const whole = point > 0 ? digits.slice(0, point).padEnd(point, '0') : '0';
    const rest = point > 0 ? digits.slice(point) : '0'.repeat(-point) + digits;
    const fraction = rest.replace(/0+$/, '').padEnd(fill, '0');
    return this.grouped(whole) + (fraction && this.symbols.decimal + fraction);
  }

  private grouped(whole: string): string {
    if (whole.length < (GROUPS_FROM_FIVE.test(this.locale) ? 5 : 4)) return whole;
    const boundary = GROUPS_BY_TWO.test(this.locale) ? /\B(?=(\d\d)*\d{3}$)/g : /\B(?=(\d{3})+$)/g;
    return whole.replace(boundary, this.symbols.group);
  }
}

/** A polyfill of `Intl.DateTimeFormat` that always formats in UTC. @internal */
export class PlainDateTimeFormat {
  private readonly skeletons: string[];

  constructor(
    private readonly locale: string,
    { year, month, day, hour, second, timeZone = 'UTC' }: Intl.DateTimeFormatOptions = {},
  ) {
    if (timeZone !== 'UTC') throw new RangeError('The server converts timestamps to their time zone.');
    const date = `${year ? 'y' : ''}${month ? 'MMM' : ''}${day ? 'd' : ''}`;
    this.skeletons = [date, hour ? `jm${second ? 's' : ''}` : ''].filter(Boolean);
  }

  format(time: number): string {
    return this.skeletons.map((skeleton) => weirTime(this.locale, skeleton, time)).join(', ');
  }

  /** Formats a range of days. Within a month, it writes the month and year once. */
  formatRange(first: number, last: number): string {
    const [from, to] = [new Date(first), new Date(last)];
    if (from.toISOString().slice(0, 7) !== to.toISOString().slice(0, 7))
      return `${this.format(first)} – ${this.format(last)}`;
    if (from.getUTCDate() === to.getUTCDate()) return this.format(first);
    // Two days that differ in both digits show where the day is.
    const [a = '', b = ''] = [19, 20].map((day) => this.format(new Date(first).setUTCDate(day)));
    const at = a.split('').findIndex((character, i) => character !== b[i]);
    const ordinal = /^\.\s/.test(a.slice(at + 2)) ? '.' : '';
    return `${a.slice(0, at)}${from.getUTCDate()}${ordinal}–${to.getUTCDate()}${a.slice(at + 2)}`;
  }
}

const parts = (text: string): string[] => text.match(/\d+|\D+/g) ?? [];

/** A polyfill of numeric `Intl.Collator`: `9 to 12` sorts before `10 to 12`. @internal */
export class PlainCollator {
  readonly compare = (item: string, other: string): number => {
    const [a, b] = [parts(item), parts(other)];
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const [x = '', y = ''] = [a[i], b[i]];
      const order = Number(x) - Number(y) || (x < y ? -1 : Number(x > y));
      if (order) return order;
    }
    return a.length - b.length;
  };
}

if (!('Intl' in globalThis)) {
  Object.assign(globalThis, {
    Intl: {
      NumberFormat: PlainNumberFormat,
      DateTimeFormat: PlainDateTimeFormat,
      Collator: PlainCollator,
    },
  });
}
