/** A SQL token and its CSS class for highlighting; the empty class is plain text. */
export interface SqlToken {
  text: string;
  kind: '' | 'k' | 'f' | 's' | 'n' | 'co';
}

/** SQL keywords, for highlighting and completion. */
export const KEYWORDS =
  `ADD ALL ALTER ANALYZE AND ANTI ANY AS ASC ASOF BETWEEN BY CASE CAST COLUMN COPY CREATE CROSS CUBE CURRENT DATE DEFAULT DELETE DESC
  DESCRIBE DISTINCT DROP ELSE END EXCEPT EXCLUDE EXISTS EXPLAIN FALSE FILTER FIRST FOLLOWING FOR FROM FULL GROUP GROUPING HAVING ILIKE IN
  INNER INSERT INTERSECT INTERVAL INTO IS JOIN KEY LAST LATERAL LEFT LIKE LIMIT NATURAL NOT NULL NULLS OF OFFSET ON OR ORDER OUTER OVER
  PARTITION PIPELINE PIVOT PRECEDING PRIMARY QUALIFY RANGE RECURSIVE RENAME REPLACE RIGHT ROLLUP ROW ROWS SAMPLE SELECT SEMI SET SETS SHOW
  TABLE TABLES THEN TIMESTAMP TO TRUE UNBOUNDED UNION UNNEST UNPIVOT UPDATE USING VALUES VIEW WHEN WHERE WINDOW WITH WITHIN`.split(
    /\s+/,
  );
const keywords = new Set(KEYWORDS);
/** Words that are keywords only before a literal; elsewhere they are usually column names. */
const LITERAL_WORDS = new Set(['DATE', 'TIMESTAMP', 'INTERVAL']);

/** Follows the engine's SqlLexer. A string, name or comment that is not closed extends to the end. */
const TOKEN = new RegExp(
  [
    String.raw`(--[^\n]*|/\*)`,
    String.raw`('[^']*(?:''[^']*)*'?|[eE]'[^'\\]*(?:(?:\\[^]|'')[^'\\]*)*'?|(?<tag>\$(?!\d)\p{IDC}*\$)[^]*?(?:\k<tag>|$))`,
    String.raw`("[^"]*(?:""[^"]*)*"?|\$\p{IDC}*)`,
    String.raw`(?<word>[\p{IDS}_][\p{IDC}$]*)`,
    String.raw`(?<number>\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)`,
  ].join('|'),
  'gu',
);

/** Returns the end of the block comment at `start`, or -1 if it is not closed. Comments nest. */
function commentEnd(sql: string, start: number): number {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = start;
  let depth = 0;
  for (let mark = marks.exec(sql); mark; mark = marks.exec(sql)) {
    depth += mark[0] === '/*' ? 1 : -1;
    if (depth === 0) return marks.lastIndex;
  }
  return -1;
}

function isKeyword(word: string, next: string): boolean {
  const upper = word.toUpperCase();
  return keywords.has(upper) && (!LITERAL_WORDS.has(upper) || /^\s*['\d]/.test(next));
}

/** The functions that completion offers; the engine supports many more. */
export const FUNCTIONS =
  `abs any_value approx_count_distinct arg_max arg_min array_agg avg bool_and bool_or ceil coalesce concat contains corr
  count count_if date_diff date_part date_trunc day dayname dayofweek dense_rank ends_with extract first floor format generate_series greatest
  histogram hour if ifnull isodow lag last lead least left length list ln log lower lpad make_date max median min minute mode month monthname
  now ntile nullif percent_rank position quantile_cont quantile_disc quarter rank regexp_extract regexp_matches regexp_replace replace right
  round row_number rpad second sign split_part sqrt starts_with stddev strftime string_agg strptime substr sum trim trunc try_cast unnest upper
  variance week year`.split(/\s+/);

/** Splits SQL into tokens. Concatenating the tokens gives back the input. */
export function tokenizeSql(sql: string): SqlToken[] {
  const tokens: SqlToken[] = [];
  let at = 0;
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(sql); match; match = TOKEN.exec(sql)) {
    if (match.index > at) tokens.push({ text: sql.slice(at, match.index), kind: '' });
    const end = match[0] === '/*' ? commentEnd(sql, match.index) : TOKEN.lastIndex;
    at = end < 0 ? sql.length : end;
    TOKEN.lastIndex = at;
    const text = sql.slice(match.index, at);
    // An unclosed comment counts as a string, so that it is sent and refused rather than skipped.
    if (match[1]) tokens.push({ text, kind: end < 0 ? 's' : 'co' });
    else if (match[2]) tokens.push({ text, kind: 's' });
    else if (match.groups?.number) tokens.push({ text, kind: 'n' });
    else if (match.groups?.word && isKeyword(text, sql.slice(at, at + 3))) tokens.push({ text, kind: 'k' });
    else if (match.groups?.word && sql[at] === '(') tokens.push({ text, kind: 'f' });
    else tokens.push({ text, kind: '' });
  }
  if (at < sql.length) tokens.push({ text: sql.slice(at), kind: '' });
  return tokens;
}

/** Keywords that are valid as unquoted column names. */
const COLUMN_WORDS = new Set(['DATE', 'TIMESTAMP', 'KEY', 'FIRST', 'LAST']);
const needsQuotes = (upper: string) => keywords.has(upper) && !COLUMN_WORDS.has(upper);

/** Quotes an identifier if it is a keyword or contains special characters. */
export const quoteIdentifier = (name: string) =>
  /^[A-Za-z_][A-Za-z0-9_]*$/.test(name) && !needsQuotes(name.toUpperCase())
    ? name
    : `"${name.replaceAll('"', '""')}"`;

const DEFAULT_NAMESPACE = 'default';

/** Returns the SQL name of a table, omitting the default namespace. */
export const tableName = (namespace: string, table: string) =>
  namespace === DEFAULT_NAMESPACE
    ? quoteIdentifier(table)
    : `${quoteIdentifier(namespace)}.${quoteIdentifier(table)}`;
