import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { dayOf, isDay } from './relativeDates.ts';

export type Choices = Record<string, FilterChoice>;

const PREFIX = 'f.';
/** Separates the bounds of a range in the URL. */
const BETWEEN = '..';
/**
 * How a null filter value is written in the URL. The following constants encode the empty string and escape
 * values that look like these encodings.
 */
const NULL = '\\N';
const EMPTY = '\\0';
const LITERAL = '\\=';

const readValue = (text: string) => {
  if (text === NULL) return null;
  if (text === EMPTY) return '';
  return text.startsWith(LITERAL) ? text.slice(LITERAL.length) : text;
};
const writeValue = (value: string | null) => {
  if (value === null) return NULL;
  if (value === '') return EMPTY;
  return value === NULL || value === EMPTY || value.startsWith(LITERAL) ? LITERAL + value : value;
};

/** Whether a filter value restricts any rows. */
export const isSet = (choice: FilterChoice | undefined) =>
  choice !== undefined && ((choice.values?.length ?? 0) > 0 || choice.min != null || choice.max != null);

/** The dashboard state that is encoded in the URL. */
export interface UrlState {
  /**
   * Values by filter name. A cleared filter that has a default is present but empty, to override the default.
   */
  choices: Choices;
  /** The ISO 8601 timestamp at which all tables are read; null for the current data. */
  asOf: string | null;
  /** A message for each invalid URL parameter; `invalidKeys` has the parameter names. */
  problems: string[];
  invalidKeys: string[];
}

/** Parses the URL. Invalid parameters are ignored and reported. */
export function readUrlState(filters: FilterSpec[], search: URLSearchParams): UrlState {
  const state: UrlState = { choices: {}, asOf: null, problems: [], invalidKeys: [] };
  const reject = (key: string, problem: string) => {
    state.invalidKeys.push(key);
    state.problems.push(problem);
  };
  const asOf = search.get('asof');
  if (asOf && Number.isNaN(Date.parse(asOf)))
    reject('asof', `“${asOf}” is not a valid timestamp, so the latest data is shown.`);
  else if (asOf) state.asOf = new Date(asOf).toISOString();
  for (const filter of filters) {
    const key = PREFIX + filter.name;
    const params = search.getAll(key);
    const choice = params.length === 0 ? filter.default : parse(filter, params);
    const invalid = choice && invalidBound(filter, choice);
    if (invalid)
      reject(key, `${filter.title ?? filter.name}: “${invalid}” is not a valid ${boundName(filter)}.`);
    else if (choice && isSet(choice)) state.choices[filter.name] = choice;
    else if (isSet(filter.default ?? undefined)) state.choices[filter.name] = {};
  }
  for (const key of new Set(search.keys())) {
    const name = key.startsWith(PREFIX) ? key.slice(PREFIX.length) : null;
    if (name !== null && !filters.some((filter) => filter.name === name))
      reject(key, `This dashboard has no filter “${name}”.`);
  }
  return state;
}

const boundName = (filter: FilterSpec) => (filter.type === 'DateRange' ? 'date' : 'number');

function invalidBound(filter: FilterSpec, choice: FilterChoice): string | undefined {
  const isValid = (text: string) =>
    filter.type === 'DateRange' ? isDay(text) : text.trim() !== '' && Number.isFinite(Number(text));
  return [choice.min, choice.max].find((bound): bound is string => bound != null && !isValid(bound));
}

function parse(filter: FilterSpec, params: string[]): FilterChoice {
  if (filter.type === 'Values') return { values: params.filter((value) => value !== '').map(readValue) };
  const [min, max] = (params[0] ?? '').split(BETWEEN);
  return { ...(min && { min }), ...(max && { max }) };
}

/**
 * Returns the URL parameters with one filter changed. An undefined or empty value clears it, overriding its
 * default.
 */
export function writeChoice(
  search: URLSearchParams,
  filter: FilterSpec,
  choice: FilterChoice | undefined,
): URLSearchParams {
  const next = new URLSearchParams(search);
  const key = PREFIX + filter.name;
  next.delete(key);
  if (!choice || !isSet(choice)) {
    if (isSet(filter.default ?? undefined)) next.set(key, '');
  } else if (filter.type === 'Values') {
    for (const value of choice.values ?? []) next.append(key, writeValue(value));
  } else {
    next.set(key, `${choice.min ?? ''}${BETWEEN}${choice.max ?? ''}`);
  }
  return next;
}

/** Whether two filter values are equal. */
export const isSameChoice = (a: FilterChoice | undefined, b: FilterChoice | undefined) =>
  JSON.stringify([a?.values ?? [], a?.min ?? null, a?.max ?? null]) ===
  JSON.stringify([b?.values ?? [], b?.min ?? null, b?.max ?? null]);

/**
 * Returns the filter values that apply to a chart. Omits the filters named in `ignored` and resolves relative
 * dates.
 */
export function choicesFor(choices: Choices, ignored: string[] | undefined): Choices {
  const day = (text: string | null | undefined) => (text == null ? text : dayOf(text));
  return Object.fromEntries(
    Object.entries(choices)
      .filter(([name]) => !ignored?.includes(name))
      .map(([name, choice]) => [
        name,
        choice.min == null && choice.max == null
          ? choice
          : { ...choice, min: day(choice.min), max: day(choice.max) },
      ]),
  );
}
