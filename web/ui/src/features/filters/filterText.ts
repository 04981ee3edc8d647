import { parseValues } from '../../api/exactJson.ts';
import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { type Choices, isSet } from './choice.ts';

// The text form of filter values in a report. The server's `FilterText` reads it.

const NOT = 'not ';
const JSON_LIST = /^\[\s*("|null|\])/;

function parseList(text: string): (string | null)[] | undefined {
  try {
    return JSON_LIST.test(text)
      ? (parseValues(text) as unknown[]).map((v) => (v === null ? v : String(v)))
      : undefined;
  } catch {
    return undefined;
  }
}

/** Parses `ORD,JFK`, `["Portland, OR", null]`, `not ["TX"]` or `10..20`. */
export function choiceOfText(filter: FilterSpec, text: string): FilterChoice {
  if (filter.type !== 'Values') {
    const [min, max = min] = text.split('..').map((bound) => bound.trim());
    return { ...(min && { min }), ...(max && { max }) };
  }
  const exclude = text.startsWith(NOT);
  const values = parseList(exclude ? text.slice(NOT.length) : text);
  if (values) return { values, ...(exclude && { exclude }) };
  return { values: text.split(',').map((value) => value.trim()) };
}

/** Writes a value in the shortest form that preserves it. An unset value overrides the filter's default. */
export function choiceToText(filter: FilterSpec, choice: FilterChoice | undefined): string {
  if (filter.type !== 'Values') return `${choice?.min ?? ''}..${choice?.max ?? ''}`;
  const values = choice?.values ?? [];
  if (choice?.exclude && isSet(choice)) return NOT + JSON.stringify(values);
  const plain = values.length > 0 && values.every((v) => v && v === v.trim() && !/[,[]/.test(v));
  return plain ? values.join(',') : JSON.stringify(values);
}

/** Returns the values of a dashboard's filters as a report stores them. */
export const choicesToText = (filters: FilterSpec[], choices: Choices): Record<string, string> =>
  Object.fromEntries(
    filters
      .filter(({ name }) => choices[name] !== undefined)
      .map((filter) => [filter.name, choiceToText(filter, choices[filter.name])]),
  );
