/** The token kinds of the server's `SqlLexer`, plus whitespace. */
export type SqlTokenKind =
  | 'WHITESPACE'
  | 'COMMENT'
  | 'STRING'
  | 'QUOTED_NAME'
  | 'PARAMETER'
  | 'NUMBER'
  | 'WORD'
  | 'SYMBOL'
  /** A string, quoted identifier or block comment that is not closed. It extends to the end of the input. */
  | 'UNTERMINATED';

export interface SqlToken {
  kind: SqlTokenKind;
  text: string;
}

const SPACE = String.raw`[ \t-\r\xa0\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]`;
/**
 * Matches a letter of an unquoted identifier. As in DuckDB, this includes every non-ASCII character that is
 * not whitespace.
 */
const LETTER = String.raw`(?:[A-Za-z_]|(?!${SPACE})[^\0-\x7f])`;
const DOLLAR_TAG = String.raw`\$(?:${LETTER}(?:${LETTER}|\d)*)?`;
const DIGITS = String.raw`\d+(?:_\d+)*`;

/** A literal between two `quote` characters, in which a doubled quote is an escape. */
const quotedBy = (quote: string) =>
  `${quote}[^${quote}]*(?:${quote}${quote}[^${quote}]*)*${quote}(?!${quote})`;

/** The first rule that matches at a position wins. Block comments nest, so `readToken` handles them. */
const RULES = (
  [
    ['WHITESPACE', `${SPACE}+`],
    ['COMMENT', String.raw`--[^\r\n]*`],
    ['STRING', quotedBy("'")],
    ['STRING', String.raw`[eE]'[^'\\]*(?:(?:\\[^]|'')[^'\\]*)*'(?!')`],
    ['STRING', String.raw`(${DOLLAR_TAG}\$)[^]*?\1`],
    ['QUOTED_NAME', `${quotedBy('"')}|${quotedBy('`')}`],
    ['UNTERMINATED', String.raw`(?:[eE]?'|["\x60]|${DOLLAR_TAG}\$)[^]*`],
    ['PARAMETER', String.raw`\$\d+|\?\d*|${DOLLAR_TAG}`],
    ['NUMBER', String.raw`(?=\.?\d)(?:${DIGITS})?(?:\.(?:${DIGITS})?)*(?:[eE][+-]?${DIGITS})?`],
    ['WORD', String.raw`${LETTER}(?:${LETTER}|[\d$])*`],
  ] as const
).map(([kind, pattern]) => ({ kind, pattern: new RegExp(pattern, 'y') }));

function readBlockComment(sql: string, start: number): SqlToken {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = start;
  let depth = 0;
  for (let mark = marks.exec(sql); mark; mark = marks.exec(sql)) {
    depth += mark[0] === '/*' ? 1 : -1;
    if (depth === 0) return { kind: 'COMMENT', text: sql.slice(start, marks.lastIndex) };
  }
  return { kind: 'UNTERMINATED', text: sql.slice(start) };
}

function readToken(sql: string, start: number): SqlToken {
  if (sql.startsWith('/*', start)) return readBlockComment(sql, start);
  for (const { kind, pattern } of RULES) {
    pattern.lastIndex = start;
    if (pattern.test(sql)) return { kind, text: sql.slice(start, pattern.lastIndex) };
  }
  return { kind: 'SYMBOL', text: sql.charAt(start) };
}

/**
 * Splits SQL into tokens whose concatenation is the input. This is the app's only SQL lexer; it passes the
 * same test vectors as the server's `SqlLexer`.
 */
export function tokenizeSql(sql: string): SqlToken[] {
  const tokens: SqlToken[] = [];
  for (let at = 0; at < sql.length;) {
    const token = readToken(sql, at);
    tokens.push(token);
    at += token.text.length;
  }
  return tokens;
}

/** Whether a token is whitespace or a comment. */
export const isTrivia = ({ kind }: SqlToken) => kind === 'WHITESPACE' || kind === 'COMMENT';

/** Returns the whitespace and comments before the first token of a statement. */
export function leadingTrivia(sql: string): string {
  let end = 0;
  while (end < sql.length) {
    const token = readToken(sql, end);
    if (!isTrivia(token)) break;
    end += token.text.length;
  }
  return sql.slice(0, end);
}
