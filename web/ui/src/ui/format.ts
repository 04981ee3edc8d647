/** How a number of a chart is written; as in the `format` of a Dashboard's chart. */
export interface NumberFormat {
  kind?: 'Number' | 'Percent' | 'Bytes' | 'Duration' | 'Date' | 'Money' | 'Identifier' | null;
  decimals?: number | null;
  unit?: string | null;
  compact?: boolean | null;
}

const LOCALE = 'en-GB';
const formats = new Map<string, Intl.NumberFormat>();

function numberFormat(options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = JSON.stringify(options);
  let format = formats.get(key);
  if (!format) {
    format = new Intl.NumberFormat(LOCALE, options);
    formats.set(key, format);
  }
  return format;
}

/** The minus sign of typography, not the hyphen. */
const trueMinus = (text: string) => text.replace(/^-/, '−');

/** A number with thousands separated; `decimals` fixes them, otherwise at most four. */
export function exact(value: number, decimals?: number | null): string {
  const options =
    decimals == null
      ? { maximumFractionDigits: 4 }
      : { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  return trueMinus(numberFormat(options).format(value));
}

const SIZES = ['', 'k', 'M', 'G', 'T'];

/** A number in the unit that fits once it is rounded: 999,999 is 1 M, not 1,000 k. */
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

/** `1.2k`, `35.7M`: for axes and labels. */
export function compact(value: number, decimals?: number | null): string {
  const digits = decimals == null ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: decimals };
  const part = scaled(value, decimals);
  return trueMinus(numberFormat(digits).format(part.value)) + part.suffix;
}

/** An amount with its currency; a unit that is no currency stands behind the number. No currency is assumed. */
function money(value: number, currency: string | null | undefined, decimals: number, short: boolean): string {
  const part = short ? scaled(value, null) : { value, suffix: '' };
  const digits = short ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: decimals };
  if (!currency) return short ? compact(value) : exact(value, decimals);
  if (!/^[A-Za-z]{3}$/.test(currency)) {
    return `${trueMinus(numberFormat(digits).format(part.value))}${part.suffix} ${currency}`;
  }
  return trueMinus(numberFormat({ style: 'currency', currency, ...digits }).format(part.value)) + part.suffix;
}

/** A share of one as a percentage, one digit unless told otherwise. */
export function percent(share: number, decimals = 1): string {
  return `${exact(share * 100, decimals)}%`;
}

/** Decimal bytes: `1.7 MB`. */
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

/** `0.4 ms`, `35 ms`, `1.84 s`, `4 h 39 min`. */
export function duration(millis: number): string {
  if (millis < 1) return `${exact(millis, 1)} ms`;
  // The limits are where rounding would write the next unit: 999.6 ms is 1 s.
  if (millis < 999.5) return `${exact(millis, 0)} ms`;
  if (millis < 59_950) return `${exact(millis / 1000, millis < 10_000 ? 2 : 1)} s`;
  const seconds = Math.round(millis / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

const dateTimeFormat = new Intl.DateTimeFormat(LOCALE, {
  day: 'numeric',
  month: 'short',
  year: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
});
const timeFormat = new Intl.DateTimeFormat(LOCALE, { hour: '2-digit', minute: '2-digit', second: '2-digit' });

/** `21 Nov 2026, 09:41:07` in the reader's zone. */
export const dateTime = (epochMillis: number) => dateTimeFormat.format(epochMillis);
/** `09:41:07` in the reader's zone. */
export const timeOfDay = (epochMillis: number) => timeFormat.format(epochMillis);
/** The reader's zone, for titles. */
export const zone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** `5 min ago`; only to stand beside the exact time. */
export function ago(epochMillis: number, now = Date.now()): string {
  const seconds = Math.max(0, Math.round((now - epochMillis) / 1000));
  if (seconds < 60) return 'just now';
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ago`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3600)} h ago`;
  return `${Math.floor(seconds / 86_400)} d ago`;
}

/** What a SQL type is to a reader. */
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

/** The number in a JSON cell; decimals and large integers travel as text. Null for what is none. */
export function toNumber(cell: unknown): number | null {
  if (typeof cell === 'number') return cell;
  if (typeof cell === 'boolean') return cell ? 1 : 0;
  if (typeof cell !== 'string' || cell.trim() === '') return null;
  const value = Number(cell);
  return Number.isFinite(value) ? value : null;
}

/** Milliseconds of a date or timestamp in ISO 8601; one without a zone is read as UTC and shown as UTC. */
export function toTime(cell: unknown): number | null {
  if (typeof cell === 'number') return cell;
  if (typeof cell !== 'string') return null;
  const text = cell.replace(' ', 'T');
  const zoned = /T.*(Z|[+-]\d{2}(:?\d{2})?)$/.test(text);
  const value = Date.parse(zoned || !text.includes('T') ? text : `${text}Z`);
  return Number.isNaN(value) ? null : value;
}

/** How exactly the times of a column are written. */
export type Grain = 'year' | 'month' | 'day' | 'minute' | 'second';

const utc = (options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat(LOCALE, { ...options, timeZone: 'UTC' });
const day: Intl.DateTimeFormatOptions = { day: 'numeric', month: 'short', year: 'numeric' };
const minute: Intl.DateTimeFormatOptions = { ...day, hour: '2-digit', minute: '2-digit' };
const grains: Record<Grain, Intl.DateTimeFormat> = {
  year: utc({ year: 'numeric' }),
  month: utc({ month: 'short', year: 'numeric' }),
  day: utc(day),
  minute: utc(minute),
  second: utc({ ...minute, second: '2-digit' }),
};

/** A data value in time, as stored: midnight is written as a day, unless the column says more exactly. */
export function dataTime(millis: number, grain?: Grain): string {
  return grains[grain ?? (millis % 86_400_000 === 0 ? 'day' : 'minute')].format(millis);
}

/** A number as its chart says. `short` is for axes and labels, where `1.2k` reads better. */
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
const WHOLE = /^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?\b|INT\d?\b|LONG|DECIMAL\(\d+, ?0\))/i;
const FIRST_YEAR = 1900;
const LAST_YEAR = 2100;

/** Whether the whole numbers of a column name things (an id, a year) and count nothing. */
export function isIdentifier(name: string, type: string, cells: unknown[]): boolean {
  if (!WHOLE.test(type)) return false;
  // `orderId` as well as `order_id`.
  if (IDENTIFIERS.test(name.replace(/([a-z])([A-Z])/g, '$1_$2'))) return true;
  return areYears(cells);
}

/** Whether all numbers are years, as far as one can tell. */
export function areYears(cells: unknown[]): boolean {
  const years = cells.map(toNumber).filter((value) => value !== null);
  return years.length > 0 && years.every((value) => value >= FIRST_YEAR && value <= LAST_YEAR);
}

/** The format of a column: that of identifiers where the given one leaves it open. */
export function columnFormat(
  given: NumberFormat | null | undefined,
  name: string,
  type: string,
  cells: unknown[],
): NumberFormat | null {
  const open =
    !given || ((given.kind ?? 'Number') === 'Number' && !given.unit && !given.compact && !given.decimals);
  return open && isIdentifier(name, type, cells) ? { kind: 'Identifier' } : (given ?? null);
}

/** One cell of a result as text; null stays null, so that the caller can show it as such. */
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
    return String(cell).replace('T', ' ');
  }
  return String(cell);
}

/** A cell of a table: of a double the digits that say something; all of them are in the console. */
export const tableCell = (cell: unknown, type: string, format?: NumberFormat | null) =>
  formatCell(cell, type, format ?? (/^(DOUBLE|FLOAT|REAL)/i.test(type) ? { kind: 'Number' } : null));

/** Amounts stand right, so that their digits align; what a number names reads as a text. */
export const isAmount = (type: string, format?: NumberFormat | null) =>
  typeKind(type) === 'number' && format?.kind !== 'Identifier';

/** All digits of a double, its thousands separated. */
function exactCell(value: number): string {
  return trueMinus(numberFormat({ maximumFractionDigits: 12, maximumSignificantDigits: 15 }).format(value));
}

/** Separates thousands in the text of an exact decimal, without going through a double. */
function groupDigits(text: string): string {
  const match = /^(-?)(\d+)(\.\d+)?$/.exec(text);
  if (!match) return text;
  const whole = (match[2] ?? '').replace(/\B(?=(\d{3})+$)/g, ',');
  return trueMinus(`${match[1]}${whole}${match[3] ?? ''}`);
}
