import { locale } from '../../ui/format.ts';

type Part = 'day' | 'month' | 'year';

/** A typed date as `YYYY-MM-DD`, or the reason why the text is not one. */
export type TypedDate = { day: string; problem?: undefined } | { day?: undefined; problem: string };

const formatOf = (tag: string, options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat(tag, { ...options, calendar: 'gregory', numberingSystem: 'latn', timeZone: 'UTC' });

/** Returns the order in which a locale writes a numeric date. */
const orderOf = (tag: string) =>
  formatOf(tag, { day: 'numeric', month: 'numeric', year: 'numeric' })
    .formatToParts(0)
    .flatMap(({ type }) => (type === 'day' || type === 'month' || type === 'year' ? [type] : []));

const MONTH_PREFIX_MIN = 3;

/** Returns the months, from 1, of which a word is the name or an abbreviation. */
function monthsNamed(word: string, tag: string): number[] {
  const months = Array.from({ length: 12 }, (_, i) => i + 1);
  // The name of a month is inflected after a day in many languages.
  const formats = [formatOf(tag, { month: 'long' }), formatOf(tag, { day: 'numeric', month: 'long' })];
  return months.filter((month) =>
    formats.some((format) =>
      format
        .formatToParts(Date.UTC(2001, month - 1, 1))
        .some(({ type, value }) => type === 'month' && value.toLowerCase().startsWith(word)),
    ),
  );
}

function findMonth(text: string, tag: string): number | undefined {
  const words = (text.toLowerCase().match(/[\p{L}\p{M}]+/gu) ?? []).filter(
    (word) => word.length >= MONTH_PREFIX_MIN,
  );
  return [tag, 'en']
    .map((language) => words.flatMap((word) => monthsNamed(word, language)))
    .find((found) => found.length === 1)?.[0];
}

/** Reads a date in the order of a locale. ISO 8601 and names of months are accepted in every locale. */
export function parseTypedDate(text: string, tag = locale()): TypedDate {
  const order = orderOf(tag);
  const example = formatOf(tag, { day: 'numeric', month: 'numeric', year: 'numeric' }).format(
    Date.UTC(2001, 11, 31),
  );
  const invalid = (reason: string) => ({ problem: `${reason} Enter ${order.join(', ')}, as in ${example}.` });
  const numbers = text.match(/\d+/g) ?? [];
  const named = numbers.length === 2 ? findMonth(text, tag) : undefined;
  if (numbers.length !== (named ? 2 : 3)) return invalid('This is not a complete date.');
  const yearAt = numbers.findIndex((number) => number.length === 4);
  if (yearAt < 0) return invalid('The year needs four digits.');
  const all: Part[] = yearAt === 0 ? ['year', 'month', 'day'] : named ? ['day', 'year'] : order;
  const parts = named ? all.filter((part) => part !== 'month') : all;
  if (parts[yearAt] !== 'year') return invalid('The order of day and month is ambiguous.');
  const read = (part: Part) => Number(numbers[parts.indexOf(part)]);
  const two = (value: number) => String(value).padStart(2, '0');
  const day = `${numbers[yearAt]}-${two(named ?? read('month'))}-${two(read('day'))}`;
  const time = Date.parse(`${day}T00:00:00Z`);
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(day)
    ? { day }
    : invalid('This date does not exist.');
}

/** Writes a date with its weekday and the name of its month, so that it cannot be misread. */
export const spellOut = (day: string) => formatOf(locale(), { dateStyle: 'full' }).format(Date.parse(day));
