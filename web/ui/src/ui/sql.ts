import { type SqlToken, tokenizeSql } from './sqlLexer.ts';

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
  round row_number rpad second sign split_part sqrt starts_with stddev strftime string_agg strptime substr sum to_char to_date to_number trim
  trunc try_cast unnest upper variance week year`.split(/\s+/);

/** A run of SQL text and its CSS class: keyword, function, string, number, comment, or none. */
export interface HighlightedText {
  text: string;
  className: 'k' | 'f' | 's' | 'n' | 'co' | '';
}

function classOf({ kind, text }: SqlToken, next: string): HighlightedText['className'] {
  if (kind === 'COMMENT') return 'co';
  if (kind === 'NUMBER') return 'n';
  if (kind === 'STRING' || kind === 'UNTERMINATED') return 's';
  if (kind !== 'WORD') return '';
  if (isKeyword(text, next)) return 'k';
  return next.startsWith('(') ? 'f' : '';
}

/** Splits SQL into runs for syntax highlighting. Adjacent plain tokens form one run. */
export function highlightSql(sql: string): HighlightedText[] {
  const runs: HighlightedText[] = [];
  let end = 0;
  for (const token of tokenizeSql(sql)) {
    end += token.text.length;
    const className = classOf(token, sql.slice(end, end + 3));
    const last = runs.at(-1);
    if (className === '' && last?.className === '') last.text += token.text;
    else runs.push({ text: token.text, className });
  }
  return runs;
}

/** Keywords that are valid as unquoted column names. */
const COLUMN_WORDS = new Set(['DATE', 'TIMESTAMP', 'KEY', 'FIRST', 'LAST']);
const needsQuotes = (upper: string) => keywords.has(upper) && !COLUMN_WORDS.has(upper);

/** Quotes an identifier if it is a keyword or contains special characters. */
export const quoteIdentifier = (name: string) =>
  /^[A-Za-z_][A-Za-z0-9_]*$/.test(name) && !needsQuotes(name.toUpperCase())
    ? name
    : `"${name.replaceAll('"', '""')}"`;

/** Returns a value as a SQL string literal. */
export const stringLiteral = (value: string) => `'${value.replaceAll("'", "''")}'`;

const DEFAULT_NAMESPACE = 'default';

/** Returns the SQL name of a table, omitting the default namespace. */
export const tableName = (namespace: string, table: string) =>
  namespace === DEFAULT_NAMESPACE
    ? quoteIdentifier(table)
    : `${quoteIdentifier(namespace)}.${quoteIdentifier(table)}`;
