/** A number format, as in the `format` field of a dashboard chart. */
export interface NumberFormat {
  kind?: 'Number' | 'Percent' | 'Bytes' | 'Duration' | 'Date' | 'Money' | 'Identifier' | null;
  decimals?: number | null;
  unit?: string | null;
  compact?: boolean | null;
}

const formats = new Map<string, Intl.NumberFormat>();
const dateFormats = new Map<Intl.DateTimeFormatOptions, Intl.DateTimeFormat>();

/** Returns the browser's locale. Some systems report one that `Intl` rejects, such as `en-US@posix`. */
function browserLocale(): string {
  try {
    return Intl.getCanonicalLocales(navigator.language)[0] ?? 'en-US';
  } catch {
    return 'en-US';
  }
}

let current = browserLocale();

/** Returns the viewer's locale, such as `de-DE`, in which numbers and dates are written. */
export const locale = () => current;

/** Replaces the browser's locale, for the report script and for tests. */
export function setLocale(tag: string) {
  current = tag;
  formats.clear();
  dateFormats.clear();
}

/** Queries group by the Gregorian calendar, and all other text of the app has Latin digits. */
const SYSTEMS = { calendar: 'gregory', numberingSystem: 'latn' };

function numberFormat(options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = JSON.stringify(options);
  let format = formats.get(key);
  if (!format) {
    format = new Intl.NumberFormat(current, { ...SYSTEMS, ...options });
    formats.set(key, format);
  }
  return format;
}

/** Replaces the hyphen of a negative number with the typographic minus sign. */
const trueMinus = (text: string) => text.replace(/^(\D*)-/, '$1−');

/** Smaller values are usually the error of floating-point arithmetic. */
const SIZE_MIN = 1e-9;

/**
 * Formats a number with thousands separators and `decimals` decimal places. The default is up to four, or
 * three significant digits below 0.001.
 */
export function exact(value: number, decimals?: number | null): string {
  if (decimals == null && Math.abs(value) >= SIZE_MIN && Math.abs(value) < 0.001) return compact(value);
  const options =
    decimals == null
      ? { maximumFractionDigits: 4 }
      : { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  return trueMinus(numberFormat(options).format(value));
}

const SIZES = ['', 'k', 'M', 'G', 'T'];

/** Scales a number to the unit that fits after rounding: 999,999 is 1 M, not 1,000 k. */
function scaled(value: number, decimals: number | null | undefined): { value: number; suffix: string } {
  const round = (v: number) =>
    Number(decimals == null ? v.toPrecision(3) : v.toFixed(Math.min(decimals, 20)));
  let size = 0;
  let rest = value;
  while (Math.abs(round(rest)) >= 1000 && size < SIZES.length - 1) {
    rest /= 1000;
    size++;
  }
  return { value: rest, suffix: SIZES[size] ?? '' };
}

/** Formats a number compactly for axes and labels: `1.2k`, `35.7M`. */
export function compact(value: number, decimals?: number | null): string {
  const digits = decimals == null ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: decimals };
  const part = scaled(value, decimals);
  return trueMinus(numberFormat(digits).format(part.value)) + part.suffix;
}

/**
 * Formats an amount of money. If `currency` is not a currency code, it is appended as a plain unit. No
 * currency is assumed if it is missing.
 */
function money(value: number, currency: string | null | undefined, decimals: number, short: boolean): string {
  const part = short ? scaled(value, null) : { value, suffix: '' };
  const digits = short ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: decimals };
  if (!currency) return short ? compact(value) : exact(value, decimals);
  if (!/^[A-Za-z]{3}$/.test(currency)) {
    return `${trueMinus(numberFormat(digits).format(part.value))}${part.suffix} ${currency}`;
  }
  const text = trueMinus(numberFormat({ style: 'currency', currency, ...digits }).format(part.value));
  // The suffix follows the digits, also where the currency comes last.
  return text.replace(/\d(?=\D*$)/, `$&${part.suffix}`);
}

/** Formats a fraction as a percentage. */
export function percent(share: number, decimals = 1): string {
  return `${exact(share * 100, decimals)}%`;
}

/** Formats a size in decimal units: `1.7 MB`. */
export function bytes(count: number): string {
  if (count < 1000) return `${exact(count, 0)} B`;
  const units = ['kB', 'MB', 'GB', 'TB', 'PB'];
  let value = count / 1000;
  let unit = 0;
  while (value >= 999.95 && unit < units.length - 1) {
    value /= 1000;
    unit++;
  }
  return `${exact(value, value < 100 ? 1 : 0)} ${units[unit]}`;
}

/** Formats a duration: `0.4 ms`, `35 ms`, `1.84 s`, `4 h 39 min`. */
export function duration(millis: number): string {
  if (millis < 1) return `${exact(millis, 1)} ms`;
  // The thresholds are where rounding reaches the next unit: 999.6 ms is 1 s.
  if (millis < 999.5) return `${exact(millis, 0)} ms`;
  if (millis < 59_950) return `${exact(millis / 1000, millis < 10_000 ? 2 : 1)} s`;
  const seconds = Math.round(millis / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Returns the format for a constant. It is created on first use, which takes milliseconds. */
function dateFormatOf(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const format = dateFormats.get(options) ?? new Intl.DateTimeFormat(current, { ...SYSTEMS, ...options });
  dateFormats.set(options, format);
  return format;
}

const dateFormat = (options: Intl.DateTimeFormatOptions) => (epochMillis: number) =>
  dateFormatOf(options).format(epochMillis);

/** Formats a timestamp in the browser's time zone: `21 Nov 2026, 09:41:07`. */
export const dateTime = dateFormat({
  day: 'numeric',
  month: 'short',
  year: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
});
/** Formats a time in the browser's time zone: `09:41:07`. */
export const timeOfDay = dateFormat({ hour: '2-digit', minute: '2-digit', second: '2-digit' });

let zoneName: string | undefined;

/** Returns the name of the browser's time zone. */
export function zone(): string {
  zoneName ??= Intl.DateTimeFormat().resolvedOptions().timeZone;
  return zoneName;
}

/**
 * Formats a relative time such as `5 min ago`. Callers should also show the exact time, for example in a
 * tooltip.
 */
export function ago(epochMillis: number, now = Date.now()): string {
  const seconds = Math.max(0, Math.round((now - epochMillis) / 1000));
  if (seconds < 60) return 'just now';
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ago`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3600)} h ago`;
  return `${Math.floor(seconds / 86_400)} d ago`;
}

/** The category of a SQL type, for formatting and charting. */
export type TypeKind = 'number' | 'time' | 'boolean' | 'text' | 'other';

export function typeKind(sqlType: string): TypeKind {
  const type = sqlType.toUpperCase();
  if (/[[(]?\]$|^STRUCT|^MAP|^LIST/.test(type)) return 'other';
  if (/^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?\b|DECIMAL|NUMERIC|DOUBLE|FLOAT|REAL|INT\d?\b|LONG)/.test(type))
    return 'number';
  if (/^(DATE|TIMESTAMP|DATETIME)/.test(type)) return 'time';
  if (/^BOOL/.test(type)) return 'boolean';
  if (/^(VARCHAR|CHAR|TEXT|STRING|UUID|ENUM|TIME\b)/.test(type)) return 'text';
  return 'other';
}

/** Converts a JSON cell to a number, or null. Decimals and large integers arrive as strings. */
export function toNumber(cell: unknown): number | null {
  if (typeof cell === 'number') return cell;
  if (typeof cell === 'boolean') return cell ? 1 : 0;
  if (typeof cell !== 'string' || cell.trim() === '') return null;
  const value = Number(cell);
  return Number.isFinite(value) ? value : null;
}

/** Parses an ISO 8601 date or timestamp to epoch milliseconds. A value without a zone is read as UTC. */
export function toTime(cell: unknown): number | null {
  if (typeof cell === 'number') return cell;
  if (typeof cell !== 'string') return null;
  const text = cell.replace(' ', 'T');
  const zoned = /T.*(Z|[+-]\d{2}(:?\d{2})?)$/.test(text);
  const value = Date.parse(zoned || !text.includes('T') ? text : `${text}Z`);
  return Number.isNaN(value) ? null : value;
}

/** The precision with which the timestamps of a column are shown. */
export type Grain = 'year' | 'month' | 'day' | 'minute' | 'second';

const utc = (options: Intl.DateTimeFormatOptions) => dateFormat({ ...options, timeZone: 'UTC' });
const day: Intl.DateTimeFormatOptions = { day: 'numeric', month: 'short', year: 'numeric' };
const minute: Intl.DateTimeFormatOptions = { ...day, hour: '2-digit', minute: '2-digit' };
const grains: Record<Grain, (epochMillis: number) => string> = {
  year: utc({ year: 'numeric' }),
  month: utc({ month: 'short', year: 'numeric' }),
  day: utc(day),
  minute: utc(minute),
  second: utc({ ...minute, second: '2-digit' }),
};

/** Formats a timestamp from the data, in UTC. Without a `grain`, midnight is shown as a date. */
export function dataTime(millis: number, grain?: Grain): string {
  return grains[grain ?? (millis % 86_400_000 === 0 ? 'day' : 'minute')](millis);
}

/** Formats a part of a timestamp from the data, in UTC, for the ticks of an axis. */
export const timePart = {
  month: utc({ month: 'short' }),
  day: utc({ day: 'numeric', month: 'short' }),
  minute: utc({ hour: '2-digit', minute: '2-digit' }),
  second: utc({ hour: '2-digit', minute: '2-digit', second: '2-digit' }),
};

const UTC_DAY = { ...day, timeZone: 'UTC' };

/** Formats a range of days from the data, in UTC: `1–6 May 1998`. */
export const dayRange = (first: number, last: number) =>
  dateFormatOf(UTC_DAY)
    .formatRange(first, Math.max(first, last))
    .replace(/(\b\d\d?\.?)\s–\s(?=\d\d?\b)/, '$1–');

/** Formats a number with a chart's format. `short` selects the compact form for axes and labels. */
export function formatNumber(value: number, format?: NumberFormat | null, short = false): string {
  const decimals = format?.decimals;
  switch (format?.kind) {
    case 'Percent':
      return short
        ? `${trueMinus(numberFormat({ maximumFractionDigits: 1 }).format(value * 100))}%`
        : percent(value, decimals ?? 1);
    case 'Bytes':
      return bytes(value);
    case 'Duration':
      return duration(value * (unitMillis[format.unit ?? 's'] ?? 1000));
    case 'Date':
      return dataTime(value);
    case 'Money':
      return money(value, format.unit, decimals ?? 2, short || format.compact === true);
    case 'Identifier':
      return trueMinus(String(value));
    default:
      if (format?.compact) return compact(value, decimals);
      return short ? compact(value) : exact(value, decimals);
  }
}

const unitMillis: Record<string, number> = { us: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000 };

const IDENTIFIERS =
  /(^|[_\s])(id|ids|key|code|no|nr|num|number|year|yr|season|zip|postcode|sku|ean|isbn|phone|port)$/i;
const INTEGER_TYPE = /^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?\b|INT\d?\b|LONG|DECIMAL\(\d+, ?0\))/i;
const FIRST_YEAR = 1900;
const LAST_YEAR = 2100;

/** Whether an integer column holds identifiers, such as IDs or years, rather than quantities. */
export function isIdentifier(name: string, type: string, cells: unknown[]): boolean {
  if (!INTEGER_TYPE.test(type)) return false;
  // Match `orderId` as well as `order_id`.
  if (IDENTIFIERS.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))) return true;
  return areYears(cells);
}

/** Whether all numbers are in the range of plausible years. */
export function areYears(cells: unknown[]): boolean {
  const years = cells.map(toNumber).filter((value) => value !== null);
  return years.length > 0 && years.every((value) => value >= FIRST_YEAR && value <= LAST_YEAR);
}

/** Returns the format of a column. If none is configured, identifier columns get the Identifier format. */
export function columnFormat(
  configured: NumberFormat | null | undefined,
  name: string,
  type: string,
  cells: unknown[],
): NumberFormat | null {
  const unspecified =
    !configured ||
    ((configured.kind ?? 'Number') === 'Number' &&
      !configured.unit &&
      !configured.compact &&
      !configured.decimals);
  return unspecified && isIdentifier(name, type, cells) ? { kind: 'Identifier' } : (configured ?? null);
}

const FLOATING = /^(DOUBLE|FLOAT|REAL)/i;
const DECIMALS_MAX = 4;

/**
 * Gives all numbers of a column the same decimal places, unless the format sets them: as many as they have, up
 * to four. Longer fractions of large numbers are rounded to two, and no value is rounded to zero.
 */
export function withDecimals<Format extends NumberFormat>(
  format: Format | null | undefined,
  cells: unknown[],
) {
  if ((format?.kind ?? 'Number') !== 'Number' || format?.decimals != null || format?.compact) return format;
  let [decimals, smallest, largest] = [0, Infinity, 0];
  for (const cell of cells) {
    const size = Math.abs(toNumber(cell) ?? 0);
    if (size < SIZE_MIN || size === Infinity) continue;
    [smallest, largest] = [Math.min(smallest, size), Math.max(largest, size)];
    while (decimals <= DECIMALS_MAX && Math.abs(Number(size.toFixed(decimals)) - size) > size * 1e-13)
      decimals++;
  }
  if (decimals > DECIMALS_MAX) {
    const isTiny = largest < 0.01 || Number(smallest.toFixed(DECIMALS_MAX)) === 0;
    // The smallest of tiny values gets two significant digits.
    if (isTiny) decimals = 1 - Math.floor(Math.log10(smallest));
    else decimals = largest >= 10 && smallest >= 0.1 ? 2 : DECIMALS_MAX;
  }
  return decimals === 0 ? format : ({ ...format, decimals } as Format);
}

const COORDINATE = /(^|_)(lat|lon|lng)(itude|gitude)?$/i;

/** Like `columnFormat`, with consistent decimal places. Unformatted decimals keep all their digits. */
export function tableFormat(
  configured: NumberFormat | null | undefined,
  name: string,
  type: string,
  cells: unknown[],
) {
  const format = columnFormat(configured, name, type, cells);
  if (!format && !FLOATING.test(type)) return null;
  return !format && COORDINATE.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))
    ? { decimals: DECIMALS_MAX }
    : (withDecimals(format, cells) ?? null);
}

/** Formats a result cell. Returns null for null, so that the caller can style it. */
export function formatCell(cell: unknown, type: string, format?: NumberFormat | null): string | null {
  if (cell === null || cell === undefined) return null;
  if (typeof cell === 'object') return JSON.stringify(cell);
  const kind = typeKind(type);
  if (kind === 'number' || format?.kind === 'Percent') {
    const value = toNumber(cell);
    if (value === null) return String(cell);
    if (format?.kind === 'Identifier') return trueMinus(String(cell));
    if (!format && typeof cell === 'string') return groupDigits(cell);
    return format ? formatNumber(value, format) : exactCell(value);
  }
  if (kind === 'time') {
    const time = toTime(cell);
    if (format?.kind === 'Date' && time !== null) return dataTime(time);
    return String(cell).replace(/(?<=\d)T/, ' ');
  }
  return String(cell);
}

/** Formats a table cell. Floating-point values are rounded; the console shows all their digits. */
export const tableCell = (cell: unknown, type: string, format?: NumberFormat | null) =>
  formatCell(cell, type, format ?? (FLOATING.test(type) ? { kind: 'Number' } : null));

/** Whether a column holds quantities, which are right-aligned. Identifiers are aligned like text. */
export const isAmount = (type: string, format?: NumberFormat | null) =>
  typeKind(type) === 'number' && format?.kind !== 'Identifier';

/** Formats a double with all significant digits and thousands separators. */
export function exactCell(value: number): string {
  return trueMinus(numberFormat({ maximumFractionDigits: 12, maximumSignificantDigits: 15 }).format(value));
}

/** Adds thousands separators to a decimal string without converting it to a double. */
function groupDigits(text: string): string {
  const [, sign, whole, fraction] = /^(-?)(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined) return text;
  const point = exact(0.5, 1).slice(1, -1);
  return `${sign && '−'}${numberFormat({}).format(BigInt(whole))}${fraction ? point + fraction : ''}`;
}
