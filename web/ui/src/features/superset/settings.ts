import { type Fields, fieldsOf, textOf } from './archive.ts';

const VALUE_CHARACTERS_MAX = 60;

/** Whether a value enables anything. Superset writes a disabled control as null, `None`, 0, false or an empty list. */
export function isSet(value: unknown): boolean {
  if (value !== null && typeof value === 'object') return Object.values(value).some(isSet);
  return Boolean(value) && value !== 'None' && value !== '{}';
}

/** A setting as the import report names it: `resample_rule = 1D`. */
export function describeSetting(key: string, value: unknown): string {
  const label = (item: unknown) =>
    textOf(item) || textOf(fieldsOf(item).label ?? fieldsOf(item).name) || JSON.stringify(item);
  const text = (Array.isArray(value) ? value : [value]).map(label).join(', ');
  return `${key} = ${text.length > VALUE_CHARACTERS_MAX ? `${text.slice(0, VALUE_CHARACTERS_MAX)}…` : text}`;
}

/**
 * The settings of one exported Superset object. Records which keys the translation reads, so that the import
 * report can list all unread keys.
 */
export class Settings {
  private readonly taken = new Set<string>();

  constructor(private readonly fields: Fields) {}

  /** Reads a setting and counts it as translated. */
  take(key: string): unknown {
    this.taken.add(key);
    return this.fields[key];
  }

  /** Reads a setting without counting it as translated. */
  peek(key: string): unknown {
    return this.fields[key];
  }

  /** Returns the enabled settings that were never read with `take`. */
  remaining(): [key: string, value: unknown][] {
    return Object.entries(this.fields).filter(([key, value]) => !this.taken.has(key) && isSet(value));
  }
}

/** Describes the enabled settings of an object whose keys are not in the allow-list. */
export const untranslated = (fields: Fields, allowed: Set<string>): string[] =>
  new Settings(fields)
    .remaining()
    .filter(([key]) => !allowed.has(key))
    .map(([key, value]) => describeSetting(key, value));
