import { type SqlToken, tokenizeSql } from '../../ui/sqlLexer.ts';
import { isName, keywordOf, nameOf, type Surroundings, surroundingsOf, unquoted } from './relations.ts';

/** A place in the editor at which a literal is being written. */
export interface LiteralSite extends Surroundings {
  /** The range that a completion replaces, including the quotes. */
  from: number;
  to: number;
  /** The text between the opening quote and the cursor; null if there is no opening quote. */
  typed: string | null;
}

/** Returns the string literal at a position, or the gap after a symbol or space; null anywhere else. */
export function literalAt(sql: string, position: number): LiteralSite | null {
  const tokens = tokenizeSql(sql);
  let from = 0;
  for (const { kind, text } of tokens) {
    const end = from + text.length;
    if (position > end) {
      from = end;
      continue;
    }
    if (kind === 'WHITESPACE' || kind === 'SYMBOL') {
      const around = surroundingsOf(sql.slice(0, position), sql.slice(position));
      return { ...around, from: position, to: position, typed: null };
    }
    if (!text.startsWith("'") || position === from || (kind === 'STRING' && position === end)) return null;
    // Without its closing quote, a string ends at the opening quote of the next one, and the text ends in an
    // open string. The code in between must not be replaced.
    const isClosed = kind === 'STRING' && (position === end - 1 || tokens.at(-1)?.kind !== 'UNTERMINATED');
    const to = isClosed ? end : position;
    const typed = sql.slice(from + 1, position).replaceAll("''", "'");
    return { ...surroundingsOf(sql.slice(0, from), sql.slice(to)), from, to, typed };
  }
  return null;
}

/** The column with which a literal is compared. */
export interface ComparedColumn {
  /** The parts of its dotted name, in lower case. */
  parts: string[];
  /** The values that its IN list already has. */
  listed: string[];
}

const COMPARISON = new Set(['=', '<', '>', '!']);
const isLiteral = (token: SqlToken | undefined) => token?.kind === 'STRING' || token?.kind === 'NUMBER';

/** Returns the column of `column = `, of other comparisons, and of `column [NOT] IN (…, `. */
export function comparedColumn(before: SqlToken[]): ComparedColumn | null {
  let at = before.length - 1;
  const word = () => keywordOf(before[at]);
  const listed: string[] = [];
  if (COMPARISON.has(word())) {
    while (COMPARISON.has(word())) at--;
  } else {
    for (; word() === ',' && isLiteral(before[at - 1]); at -= 2) {
      const { kind, text } = before[at - 1] as SqlToken;
      listed.push(kind === 'STRING' ? unquoted(text) : text);
    }
    if (word() !== '(' || keywordOf(before[at - 1]) !== 'IN') return null;
    at -= keywordOf(before[at - 2]) === 'NOT' ? 3 : 2;
  }
  const parts: string[] = [];
  for (; isName(before[at]); at -= 2) {
    parts.unshift(nameOf(before[at] as SqlToken));
    if (before[at - 1]?.text !== '.') break;
  }
  return parts.length > 0 ? { parts, listed } : null;
}
