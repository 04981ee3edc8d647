import { type ExactNumber, exactNumber } from '../../api/exactJson.ts';
import type { ConsoleParameter } from '../../api/schema.ts';
import { typeKind } from '../../ui/format.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';

export type Parameter = ConsoleParameter;
export type ParameterValue = string | number | ExactNumber | boolean | null;

export const PARAMETER_TYPES: Parameter['type'][] = ['Text', 'Number', 'Date', 'Boolean', 'Null'];

/** Returns the named parameters of a text in the order of their first occurrence, in lower case. */
export function parameterNames(sql: string): string[] {
  if (!sql.includes('$')) return [];
  const tokens = tokenizeSql(sql).filter(({ kind, text }) => kind === 'PARAMETER' && /^\$\D/.test(text));
  return [...new Set(tokens.map(({ text }) => text.slice(1).toLowerCase()))];
}

/** Returns the inputs of the parameters that a text uses, omitting those that it no longer has. */
export function usedParameters(sql: string, inputs: Parameter[] | undefined): Parameter[] {
  return parameterNames(sql).flatMap((name) => inputs?.find((input) => input.name === name) ?? []);
}

/** Returns the input type for the SQL type that the engine inferred for a parameter. */
export function inputTypeFor(sqlType: string | undefined): Parameter['type'] {
  const kind = typeKind(sqlType ?? '');
  if (kind === 'number') return 'Number';
  if (kind === 'boolean') return 'Boolean';
  return sqlType === 'DATE' ? 'Date' : 'Text';
}

function parameterValue(name: string, input: Parameter | undefined): ParameterValue {
  if (input?.type === 'Null') return null;
  if (!input || input.value === '') throw new Error(`Enter a value for $${name}.`);
  if (input.type === 'Boolean') return input.value === 'true';
  if (input.type !== 'Number') return input.value;
  const text = input.value.trim();
  // A string would be rounded to the type of its context: `$n * 2` would make it an integer.
  const number = exactNumber(text);
  if (number === undefined) throw new Error(`The value of $${name} is not a number: “${text}”.`);
  return number;
}

/**
 * Returns the values of a statement's parameters in the order in which the server binds them. Throws if a
 * value is missing or invalid.
 */
export const parameterValues = (statement: string, inputs: Parameter[] | undefined): ParameterValue[] =>
  parameterNames(statement).map((name) =>
    parameterValue(
      name,
      inputs?.find((input) => input.name === name),
    ),
  );
