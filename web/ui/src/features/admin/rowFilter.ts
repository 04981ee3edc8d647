import { ATTRIBUTE_NAME } from '../../ui/attributes.ts';
import { typeKind } from '../../ui/format.ts';
import { quoteIdentifier, stringLiteral } from '../../ui/sql.ts';
import { type SqlToken, tokenizeSql } from '../../ui/sqlLexer.ts';

/** A column of the tables that a grant covers. */
export interface Column {
  name: string;
  type: string;
}

/** The operators of a condition. Every one of them can be translated for Trino clusters. */
export const OPERATORS = {
  in: 'is',
  notIn: 'is not',
  contains: 'contains',
  starts_with: 'starts with',
  ends_with: 'ends with',
  '<': 'is less than',
  '<=': 'is at most',
  '>': 'is greater than',
  '>=': 'is at least',
  isNull: 'is null',
  notNull: 'is not null',
  attribute: 'matches user attribute',
  user: 'is the user name',
};
export type Operator = keyof typeof OPERATORS;

export interface Condition {
  column: string;
  operator: Operator;
  values: string[];
}

/** A row filter that the form can show: all or any of its conditions must hold. */
export interface RowFilter {
  join: 'AND' | 'OR';
  conditions: Condition[];
}

const TEXT_FUNCTIONS: Operator[] = ['contains', 'starts_with', 'ends_with'];
const COMPARISONS: Operator[] = ['<', '<=', '>', '>='];
const NUMBER = /^-?\d+(\.\d+)?$/;
const BOOLEAN = /^(true|false)$/i;

/** Returns how many values an operator takes. */
export function arityOf(operator: Operator): 'none' | 'one' | 'many' {
  if (operator === 'isNull' || operator === 'notNull' || operator === 'user') return 'none';
  return operator === 'in' || operator === 'notIn' ? 'many' : 'one';
}

export const kindOf = (column: string, columns: Column[]) =>
  typeKind(columns.find(({ name }) => name === column)?.type ?? '');

export function operatorsOf(column: string, columns: Column[]): Operator[] {
  const kind = kindOf(column, columns);
  const ordered = kind === 'number' || kind === 'time';
  return [
    'in',
    'notIn',
    ...(kind === 'text' ? TEXT_FUNCTIONS : ordered ? COMPARISONS : []),
    'isNull',
    'notNull',
    'attribute',
    ...(kind === 'text' ? (['user'] as const) : []),
  ];
}

/** Returns why a condition is incomplete or invalid; null if it is neither. */
export function problemOf({ column, operator, values }: Condition, columns: Column[]): string | null {
  if (!column) return 'Choose a column.';
  if (arityOf(operator) === 'none') return null;
  if (operator === 'attribute') {
    return ATTRIBUTE_NAME.test(values[0] ?? '')
      ? null
      : 'Enter an attribute name of lowercase letters, digits and underscores.';
  }
  if (values.length === 0) return `Enter a value for ${column}.`;
  const kind = kindOf(column, columns);
  const pattern = kind === 'number' ? NUMBER : kind === 'boolean' ? BOOLEAN : null;
  const invalid = values.find((value) => pattern && !pattern.test(value));
  return invalid === undefined
    ? null
    : `“${invalid}” is not ${kind === 'number' ? 'a number' : 'true or false'}.`;
}

function conditionSql({ column, operator, values }: Condition, columns: Column[]): string {
  const name = quoteIdentifier(column);
  const kind = kindOf(column, columns);
  // Only a value that matches one of these patterns is written without quotes, so none can become SQL.
  const bare = (value: string) =>
    (kind === 'number' && NUMBER.test(value)) || (kind === 'boolean' && BOOLEAN.test(value));
  const list = values.map((value) => (bare(value) ? value : stringLiteral(value))).join(', ');
  if (operator === 'attribute') return `${name} IN (user_attribute(${stringLiteral(values[0] ?? '')}))`;
  if (operator === 'user') return `${name} = current_user`;
  if (operator === 'isNull') return `${name} IS NULL`;
  if (operator === 'notNull') return `${name} IS NOT NULL`;
  if (operator === 'in') return values.length === 1 ? `${name} = ${list}` : `${name} IN (${list})`;
  if (operator === 'notIn') return values.length === 1 ? `${name} <> ${list}` : `${name} NOT IN (${list})`;
  return TEXT_FUNCTIONS.includes(operator) ? `${operator}(${name}, ${list})` : `${name} ${operator} ${list}`;
}

/** Returns the expression that a WarehouseRole stores; the empty string if there is no condition. */
export const filterSql = ({ join, conditions }: RowFilter, columns: Column[]) =>
  conditions.map((condition) => conditionSql(condition, columns)).join(` ${join} `);

const tokensOf = (sql: string) => tokenizeSql(sql).filter(({ kind }) => kind !== 'WHITESPACE');
const normalized = (tokens: SqlToken[]) =>
  JSON.stringify(tokens.map(({ kind, text }) => (kind === 'WORD' ? text.toUpperCase() : text)));
const unquoted = ({ text }: SqlToken) =>
  text.slice(1, -1).replaceAll(text.charAt(0).repeat(2), text.charAt(0));

function valuesIn(tokens: SqlToken[]): string[] {
  return tokens.flatMap((token, i) => {
    if (token.kind === 'STRING') return [unquoted(token)];
    if (token.kind === 'NUMBER') return [tokens[i - 1]?.text === '-' ? `-${token.text}` : token.text];
    return token.kind === 'WORD' && BOOLEAN.test(token.text) ? [token.text] : [];
  });
}

/** Finds the condition whose SQL has exactly these tokens, so that no other expression is misread as one. */
function parseCondition(tokens: SqlToken[], columns: Column[]): Condition | undefined {
  const first = tokens[tokens[1]?.text === '(' ? 2 : 0];
  const column = first?.kind === 'QUOTED_NAME' ? unquoted(first) : first?.text;
  if (!column || !columns.some(({ name }) => name === column)) return undefined;
  const values = valuesIn(tokens);
  return operatorsOf(column, columns)
    .filter((operator) => arityOf(operator) !== 'one' || values.length === 1)
    .map((operator) => ({ column, operator, values }))
    .find(
      (condition) =>
        problemOf(condition, columns) === null &&
        normalized(tokensOf(conditionSql(condition, columns))) === normalized(tokens),
    );
}

/** The inverse of `filterSql`. Returns null for an expression that the form cannot show. */
export function parseFilter(sql: string, columns: Column[]): RowFilter | null {
  const tokens = tokensOf(sql);
  if (tokens.length === 0) return { join: 'AND', conditions: [] };
  const is = (word: string) => (token: SqlToken) =>
    token.kind === 'WORD' && token.text.toUpperCase() === word;
  const join = tokens.some(is('OR')) ? 'OR' : 'AND';
  const parts: SqlToken[][] = [[]];
  for (const token of tokens) {
    if (is(join)(token)) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  const conditions = parts.map((part) => parseCondition(part, columns));
  return conditions.every((condition) => condition !== undefined) ? { join, conditions } : null;
}
