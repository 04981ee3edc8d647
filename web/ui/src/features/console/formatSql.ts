import { duckdb, formatDialect } from 'sql-formatter';
import { exact } from '../../ui/format.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';

/** Longer texts would block the page for seconds. */
const CHARACTERS_MAX = 100_000;

const OPERATOR = /^[-+*/<>=~!@#%^&|:]+$/;

/** Splits adjacent operator characters as DuckDB does: `<-` is two operators, but `!=-` is one. */
function operators(run: string): string[] {
  return run.split(/(::|:=|:)/).flatMap((part) => {
    const signs = /[~!@#%^&|]/.test(part) ? '' : (/[+-]+$/.exec(part)?.[0] ?? '');
    return [part.slice(0, part.length - signs.length), ...signs].filter(Boolean);
  });
}

/** Returns everything that determines the meaning of a text: its tokens, and whitespace that matters. */
export function meaningOf(sql: string): string[] {
  const parts: string[] = [];
  const tokens = tokenizeSql(sql);
  let run = '';
  for (const [i, { kind, text }] of tokens.entries()) {
    if (kind === 'SYMBOL' && OPERATOR.test(text)) {
      run += text;
      continue;
    }
    parts.push(...operators(run));
    run = '';
    const [before, after] = [tokens[i - 1], tokens[i + 1]];
    if (kind === 'COMMENT') parts.push(text.replace(/\s+/g, ''));
    else if (kind !== 'WHITESPACE') parts.push(text);
    // A line break concatenates strings, and a space separates `0x1F` or `X'1F'` into two tokens.
    else if (before?.kind === 'STRING' && after?.kind === 'STRING')
      parts.push(text.includes('\n') ? '\n' : ' ');
    if (kind === 'NUMBER' && after?.kind === 'WORD') parts.push('');
    if (/^[bnx]$/i.test(text) && after?.kind === 'STRING') parts.push('');
  }
  return [...parts, ...operators(run)];
}

/** Formats SQL by changing only whitespace. Throws if that is not possible. */
export function formatSql(sql: string): string {
  if (sql.length > CHARACTERS_MAX)
    throw new Error(`the text has more than ${exact(CHARACTERS_MAX)} characters`);
  let formatted: string;
  try {
    formatted = formatDialect(sql, { dialect: duckdb });
  } catch (cause) {
    throw new Error('the formatter cannot parse this SQL; check brackets and quotes', { cause });
  }
  // The library only approximates the dialect.
  if (JSON.stringify(meaningOf(formatted)) !== JSON.stringify(meaningOf(sql)))
    throw new Error('formatting could change the meaning of this SQL');
  return formatted;
}
