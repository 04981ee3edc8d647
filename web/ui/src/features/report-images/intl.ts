/**
 * A minimal `en-GB` polyfill of `Intl`, for the JavaScript engine that renders report images on the server.
 */

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec'.split(' ');
const SYMBOLS: Record<string, string> = {
  AUD: 'A$',
  BRL: 'R$',
  CAD: 'CA$',
  CNY: 'CN¥',
  EUR: '€',
  GBP: '£',
  HKD: 'HK$',
  ILS: '₪',
  INR: '₹',
  JPY: 'JP¥',
  KRW: '₩',
  MXN: 'MX$',
  NZD: 'NZ$',
  PHP: '₱',
  TWD: 'NT$',
  USD: 'US$',
  VND: '₫',
  XAF: 'FCFA',
  XCD: 'EC$',
  XCG: 'Cg.',
  XOF: 'F\u202fCFA',
  XPF: 'CFPF',
};
const WITHOUT_CENTS =
  'AFN ALL BIF CLP COP DJF GNF HUF IDR IQD IRR ISK JPY KMF KPW KRW LAK LBP MGA MMK PKR PYG RWF SLL SOS SYP UGX VND VUV XAF XOF XPF YER';
const WITH_THOUSANDTHS = 'BHD JOD KWD LYD OMR TND';

const decimalsOf = (currency: string) =>
  WITHOUT_CENTS.includes(currency) ? 0 : WITH_THOUSANDTHS.includes(currency) ? 3 : 2;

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
  private readonly options: Intl.NumberFormatOptions;

  constructor(_locale?: string, options: Intl.NumberFormatOptions = {}) {
    this.options = options;
  }

  format(value: number): string {
    const { style, currency = '', maximumSignificantDigits: significant } = this.options;
    const defaults = style === 'currency' ? decimalsOf(currency) : 3;
    const least = this.options.minimumFractionDigits;
    const most = this.options.maximumFractionDigits ?? Math.max(least ?? 0, defaults);
    const fill = significant ? 0 : (least ?? (style === 'currency' ? Math.min(defaults, most) : 0));
    const sign = value < 0 || Object.is(value, -0) ? '-' : '';
    const text = Number.isNaN(value)
      ? 'NaN'
      : value === Infinity || value === -Infinity
        ? '∞'
        : plain(
            rounded(Math.abs(value), (point) => significant ?? point + most),
            fill,
          );
    if (style !== 'currency') return sign + text;
    const symbol = SYMBOLS[currency] ?? currency;
    const apart = /[A-Z.]$/.test(symbol) && /^\d/.test(text);
    return `${sign}${symbol}${apart ? '\u00a0' : ''}${text}`;
  }
}

function plain({ digits, point }: { digits: string; point: number }, fill: number): string {
  const whole = point > 0 ? digits.slice(0, point).padEnd(point, '0') : '0';
  const rest = point > 0 ? digits.slice(point) : '0'.repeat(-point) + digits;
  const fraction = rest.replace(/0+$/, '').padEnd(fill, '0');
  return whole.replace(/\B(?=(\d{3})+$)/g, ',') + (fraction && `.${fraction}`);
}

/** A polyfill of `Intl.DateTimeFormat` that always formats in UTC. @internal */
export class PlainDateTimeFormat {
  private readonly options: Intl.DateTimeFormatOptions;

  constructor(_locale?: string, options: Intl.DateTimeFormatOptions = {}) {
    this.options = options;
  }

  format(value: number | Date): string {
    const at = new Date(value);
    const { day, month, year, hour, minute, second } = this.options;
    const era = at.getUTCFullYear();
    const date = [
      day && at.getUTCDate(),
      month && MONTHS[at.getUTCMonth()],
      year && (era > 0 ? era : 1 - era),
    ].filter(Boolean);
    const two = (part: number) => String(part).padStart(2, '0');
    const time = [
      hour && two(at.getUTCHours()),
      minute && two(at.getUTCMinutes()),
      second && two(at.getUTCSeconds()),
    ].filter(Boolean);
    return [date.join(' '), time.join(':')].filter(Boolean).join(', ');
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
  const defaults = new PlainNumberFormat();
  Number.prototype.toLocaleString = function (this: number) {
    return defaults.format(this.valueOf());
  };
}
