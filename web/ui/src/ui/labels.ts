/** The titles that a model gives its fields, joins and measures, by their names. */
export type Titles = Record<string, string | undefined>;

const ACRONYMS = new Set(['id', 'url', 'sku', 'usd', 'eur', 'gbp', 'utc', 'iata', 'cpu', 'vat', 'gdp']);

/** Splits a name into lowercase words. Acronyms are uppercase. */
const wordsOf = (name: string) =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .replace(/(\p{Lu})(\p{Lu}\p{Ll}{2})/gu, '$1 $2')
    .split(/[\s_]+/)
    .filter(Boolean)
    .map((word) => {
      const lower = word.toLowerCase();
      const isAcronym = /^\p{Lu}[\p{Lu}\d]+s?$/u.test(word) && (word.length <= 3 || /\p{Ll}/u.test(name));
      return ACRONYMS.has(lower) ? word.toUpperCase() : isAcronym ? word : lower;
    });

export const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns a label as it is written within a sentence. An acronym keeps its case. */
export const inSentence = (label: string) =>
  /^\p{Lu}(\p{Ll}+\b|\s|$)/u.test(label) ? label.charAt(0).toLowerCase() + label.slice(1) : label;

const singular = (text: string) => text.toLowerCase().replace(/ies$/, 'y').replace(/s$/, '');

/** Joins the words of a join and of its column, unless the column already starts with them. */
function qualified(join: string[], column: string[]): string {
  const repeats = singular(column.slice(0, join.length).join(' ')) === singular(join.join(' '));
  return capitalized((repeats ? column : [...join, ...column]).join(' '));
}

const IDENTIFIER = /^[\p{L}_][\p{L}\p{N}_]*(\.[\p{L}_][\p{L}\p{N}_ ]*)?$/u;

/** A single word whose case has a meaning, such as `EBITDA`, `iPhone` or `kWh`. */
const CASED_WORD = /^(\p{Lu}[\p{Lu}\d]+|\p{Ll}\p{Lu}\p{Ll}*)$/u;

/**
 * Derives a label from the name of a column or field: `category.categoryName` is `Category name`. A name that
 * is not an identifier, such as `Net revenue` or `sum(x)`, is already a label.
 */
export function humanize(name: string): string {
  if (CASED_WORD.test(name)) return name;
  if (!IDENTIFIER.test(name)) return /^\p{Ll}+ /u.test(name) ? capitalized(name) : name;
  const [column = '', join = ''] = name.split('.').reverse();
  return qualified(wordsOf(join), wordsOf(column)) || name;
}

const titleOf = (titles: Titles | undefined, name: string) =>
  titles && Object.hasOwn(titles, name) ? titles[name] : undefined;

/** Returns the label of a field or named measure: its title, or else a label derived from its name. */
export function fieldLabel(field: string, titles?: Titles): string {
  const dot = field.indexOf('.');
  const join = dot > 0 && titleOf(titles, field.slice(0, dot));
  return (
    titleOf(titles, field) ||
    (join ? qualified(join.split(' '), wordsOf(field.slice(dot + 1))) : humanize(field))
  );
}
