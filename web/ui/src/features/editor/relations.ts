/** Finds the tables and models that a statement reads. The statement may be incomplete. */
import { KEYWORDS } from '../../ui/sql.ts';
import { isTrivia, type SqlToken, tokenizeSql } from '../../ui/sqlLexer.ts';

/** An item of a FROM clause. A subquery or a WITH name has neither `table` nor `model`. */
export interface Relation {
  /** The name that qualifies its columns, in lower case. */
  alias: string;
  /** The dotted name of a table, view or notebook cell, in lower case and without quotes. */
  table?: string;
  /** The slug in `MODEL('slug')`. */
  model?: string;
  /** The reference as it is written, without its alias. */
  sql: string;
}

/** One SELECT, or one pair of parentheses. */
interface Scope {
  outer: Scope | null;
  relations: Relation[];
  inFromList: boolean;
}

const BEFORE_TABLE = new Set(['FROM', 'JOIN', 'UPDATE', 'INTO', 'USING', 'PIVOT', 'UNPIVOT', 'SUMMARIZE']);
const AFTER_FROM_LIST = new Set('SELECT WHERE GROUP ORDER HAVING WINDOW QUALIFY LIMIT SET VALUES'.split(' '));
const SET_OPERATORS = new Set(['UNION', 'EXCEPT', 'INTERSECT']);
const NO_ALIAS = new Set([...KEYWORDS, 'AT', 'POSITIONAL', 'TABLESAMPLE', 'RETURNING', 'FETCH']);

export const isName = (token: SqlToken | undefined) =>
  token?.kind === 'WORD' || token?.kind === 'QUOTED_NAME';

/** Returns the text of a quoted identifier or a string without its quotes. */
export const unquoted = (text: string) =>
  text.slice(1, -1).replaceAll(text.charAt(0).repeat(2), text.charAt(0));

/** Returns an identifier in lower case and without quotes. */
export const nameOf = ({ kind, text }: SqlToken) =>
  (kind === 'QUOTED_NAME' ? unquoted(text) : text).toLowerCase();

/** Returns a word in upper case, or the text of a symbol; empty for other tokens. */
export const keywordOf = (token: SqlToken | undefined) =>
  token?.kind === 'WORD' || token?.kind === 'SYMBOL' ? token.text.toUpperCase() : '';

/** Returns the tokens of a text without whitespace and comments. */
export const codeTokens = (sql: string) => tokenizeSql(sql).filter((token) => !isTrivia(token));

/** Returns the parts of the dotted name that starts at an index. */
export function dottedName(tokens: SqlToken[], start: number): SqlToken[] {
  const parts: SqlToken[] = [];
  for (let at = start; isName(tokens[at]); at += 2) {
    parts.push(tokens[at] as SqlToken);
    if (tokens[at + 1]?.text !== '.') break;
  }
  return parts;
}

function aliasAt(tokens: SqlToken[], at: number): string | undefined {
  const explicit = keywordOf(tokens[at]) === 'AS';
  const token = tokens[explicit ? at + 1 : at];
  return token && isName(token) && (explicit || !NO_ALIAS.has(keywordOf(token))) ? nameOf(token) : undefined;
}

function relationAt(tokens: SqlToken[], at: number, defined: Set<string>): Relation | null {
  const [word, open, slug, close] = tokens.slice(at, at + 4);
  if (keywordOf(word) === 'MODEL' && open?.text === '(' && slug?.kind === 'STRING' && close?.text === ')') {
    const model = unquoted(slug.text);
    return { alias: aliasAt(tokens, at + 4) ?? model, model, sql: `MODEL(${slug.text})` };
  }
  const parts = dottedName(tokens, at);
  const last = parts.at(-1);
  if (!last) return null;
  const table = parts.map(nameOf).join('.');
  return {
    alias: aliasAt(tokens, at + parts.length * 2 - 1) ?? nameOf(last),
    ...(!defined.has(table) && { table }),
    sql: parts.map((part) => part.text).join('.'),
  };
}

/** Returns the scope of each token. */
function scopesOf(tokens: SqlToken[]): Scope[] {
  const within = (outer: Scope | null): Scope => ({ outer, relations: [], inFromList: false });
  let scope = within(null);
  // The names of WITH clauses. A name is defined after its body, in which it can still mean a table.
  const defined = new Set<string>();
  const openers: { defines: string | undefined; isSubquery: boolean }[] = [];
  let expectsTable = false;
  return tokens.map((token, at) => {
    const word = keywordOf(token);
    const isTable = expectsTable;
    expectsTable = false;
    if (word === '(') {
      const name = tokens[at - 2];
      const defines = keywordOf(tokens[at - 1]) === 'AS' && name && isName(name) ? nameOf(name) : undefined;
      openers.push({ defines, isSubquery: isTable });
      scope = within(scope);
    } else if (word === ')' && scope.outer) {
      const { defines, isSubquery } = openers.pop() ?? {};
      scope = scope.outer;
      if (defines) defined.add(defines);
      if (isSubquery) scope.relations.push({ alias: aliasAt(tokens, at + 1) ?? '', sql: '' });
    } else if (SET_OPERATORS.has(word)) scope = within(scope.outer);
    else if (BEFORE_TABLE.has(word) && keywordOf(tokens[at - 1]) !== 'DISTINCT') {
      scope.inFromList = true;
      expectsTable = true;
    } else if (word === ',') expectsTable = scope.inFromList;
    else if (AFTER_FROM_LIST.has(word)) scope.inFromList = false;
    else if (isTable) {
      const relation = relationAt(tokens, at, defined);
      if (relation) scope.relations.push(relation);
    }
    return scope;
  });
}

/** Returns all relations of a statement. */
export const relationsIn = (tokens: SqlToken[]) =>
  [...new Set(scopesOf(tokens))].flatMap((scope) => scope.relations);

/** The statement around a position of the editor. */
export interface Surroundings {
  /** The statement's tokens before the position. */
  before: SqlToken[];
  /** The relations that are visible there, by query, from the innermost outward. */
  scopes: Relation[][];
}

/** Analyzes the statement that consists of `head`, the text being completed, and `tail`. */
export function surroundingsOf(head: string, tail: string): Surroundings {
  const [left, right] = [codeTokens(head), codeTokens(tail)];
  const before = left.slice(left.findLastIndex((token) => token.text === ';') + 1);
  const end = right.findIndex((token) => token.text === ';');
  const gap: SqlToken = { kind: 'PARAMETER', text: '?' };
  const all = scopesOf([...before, gap, ...(end < 0 ? right : right.slice(0, end))]);
  const scopes: Relation[][] = [];
  for (let scope = all[before.length] ?? null; scope; scope = scope.outer)
    if (scope.relations.length > 0) scopes.push(scope.relations);
  return { before, scopes };
}
