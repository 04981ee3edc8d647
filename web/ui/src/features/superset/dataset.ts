import { quoteIdentifier, stringLiteral, tableName } from '../../ui/sql.ts';
import { tokenizeSql } from '../../ui/sqlLexer.ts';
import { type Fields, fieldsOf, listOf, textOf, UnsupportedError } from './archive.ts';

/** A named SQL expression: a column or a metric. */
export interface Term {
  name: string;
  sql: string;
}

export type ColumnKind = 'time' | 'number' | 'text' | 'other';

/** Default schemas of other databases; they map to the default namespace. */
const DEFAULT_SCHEMAS = ['', 'public', 'main', 'dbo', 'default'];
/** Dialects in which `7 / 2` is 3. In Weir it is 3.5. */
const INTEGER_DIVISION = /^(postgres|redshift|sqlite|mssql|trino|presto|awsathena|druid|db2|cockroach)/;
/** Dialects whose default collation compares strings case-insensitively. */
const CASE_INSENSITIVE = /^(mysql|mariadb|mssql)/;

/**
 * A Superset dataset, as the source of one chart. Records where the chart's SQL behaves differently in Weir
 * than in the source database.
 */
export class Dataset {
  readonly dialectDifferences = new Set<string>();

  constructor(
    readonly fields: Fields,
    readonly dialect: string,
  ) {}

  private get namespace(): string {
    const schema = textOf(this.fields.schema);
    return DEFAULT_SCHEMAS.includes(schema) ? 'default' : schema;
  }

  /**
   * The table name in the form that a dashboard filter's target uses; null for a virtual dataset, which is a
   * query rather than a table.
   */
  get target(): string | null {
    if (textOf(this.fields.sql).trim()) return null;
    const table = textOf(this.fields.table_name);
    return this.namespace === 'default' ? table : `${this.namespace}.${table}`;
  }

  /** Returns the SQL for the FROM clause: the table name, or a subquery for a virtual dataset. */
  relation(): string {
    return this.target === null
      ? `(\n${this.customSql(this.fields.sql)}\n) AS source`
      : tableName(this.namespace, textOf(this.fields.table_name));
  }

  /** SQL that a user wrote in Superset, ready to be embedded in a statement. */
  customSql(value: unknown): string {
    const sql = textOf(value).trim().replace(/;\s*$/, '');
    if (/\{[{%]/.test(sql)) throw new UnsupportedError('it has a Jinja template in its SQL');
    const tokens = tokenizeSql(sql);
    const divides = tokens.some(({ text }) => text === '/');
    if (divides && INTEGER_DIVISION.test(this.dialect))
      this.dialectDifferences.add(
        `its SQL divides: ${this.dialect} truncates a quotient of integers, Weir does not`,
      );
    if (tokens.some(({ kind }) => kind === 'STRING')) this.noteStringComparison(/\blike\b/i.test(sql));
    return tokens.at(-1)?.kind === 'COMMENT' ? `${sql}\n` : sql;
  }

  /** Records that the chart compares strings, which the source database may do case-insensitively. */
  noteStringComparison(withLike: boolean): void {
    if (CASE_INSENSITIVE.test(this.dialect) || (withLike && this.dialect === 'sqlite'))
      this.dialectDifferences.add(
        `it compares strings: ${this.dialect} ignores case by default, Weir does not`,
      );
  }

  findColumn(name: string): Fields | undefined {
    return listOf(this.fields.columns)
      .map(fieldsOf)
      .find((column) => textOf(column.column_name) === name);
  }

  findMetric(name: string): Fields | undefined {
    return listOf(this.fields.metrics)
      .map(fieldsOf)
      .find((metric) => textOf(metric.metric_name) === name);
  }

  /**
   * Looks up a column in the dataset. `column` is a name, or an ad hoc column whose expression is just a
   * name.
   */
  private definition(column: unknown): Fields {
    const { sqlExpression, column_name } = fieldsOf(column);
    return this.findColumn(textOf(column) || textOf(sqlExpression) || textOf(column_name)) ?? {};
  }

  isTemporal(column: unknown): boolean {
    return this.definition(column).is_dttm === true || this.storedKind(column) === 'time';
  }

  /** The kind of the column's declared type. A temporal column may be stored as a number or a string. */
  storedKind(column: unknown): ColumnKind {
    const { type, is_dttm, python_date_format } = this.definition(column);
    const declared = textOf(type);
    if (/date|time/i.test(declared) || (!declared && is_dttm === true && !python_date_format)) return 'time';
    if (/char|text|string/i.test(declared)) return 'text';
    return /int(eger|\d*)\b|float|double|real|decimal|numeric|number/i.test(declared) ? 'number' : 'other';
  }

  /** Whether a dashboard filter can restrict the column, which requires a stored column of a table. */
  isFilterable(name: string): boolean {
    return this.target !== null && !textOf(this.findColumn(name)?.expression);
  }

  /** A stored column, a calculated column or an ad hoc expression. */
  column(column: unknown): Term {
    const { sqlExpression, label, column_name } = fieldsOf(column);
    const expression = textOf(sqlExpression);
    if (expression) {
      const sql = this.findColumn(expression)
        ? this.column(expression).sql
        : `(${this.customSql(expression)})`;
      return { name: textOf(label) || expression, sql };
    }
    const name = textOf(column) || textOf(column_name);
    if (!name) throw new UnsupportedError('one of its columns is missing');
    const calculated = textOf(this.findColumn(name)?.expression);
    return { name, sql: calculated ? `(${this.customSql(calculated)})` : quoteIdentifier(name) };
  }

  /** A column as a date or timestamp, parsed with its `python_date_format` if it is stored as another type. */
  timeColumn(column: unknown): Term {
    const { name, sql } = this.column(column);
    const kind = this.storedKind(column);
    const format = textOf(this.definition(column).python_date_format);
    if (kind === 'time') return { name, sql };
    if (format === 'epoch_s') return { name, sql: `epoch_ms(CAST(${sql} * 1000.0 AS BIGINT))` };
    if (format === 'epoch_ms') return { name, sql: `epoch_ms(CAST(${sql} AS BIGINT))` };
    const text = kind === 'number' ? `CAST(${sql} AS BIGINT)` : sql;
    if (format) return { name, sql: `strptime(CAST(${text} AS VARCHAR), ${stringLiteral(format)})` };
    return { name, sql: kind === 'text' ? `CAST(${sql} AS TIMESTAMP)` : sql };
  }

  /** A saved metric by its name, or an ad hoc metric. */
  metric(metric: unknown): Term {
    const name = textOf(metric);
    if (name) {
      const sql = textOf(this.findMetric(name)?.expression) || (name === 'count' ? 'count(*)' : '');
      if (!sql) throw new UnsupportedError(`its metric “${name}” is not in the archive`);
      return { name, sql: this.customSql(sql) };
    }
    const { label, expressionType, sqlExpression, column, aggregate } = fieldsOf(metric);
    if (expressionType === 'SQL')
      return { name: textOf(label) || textOf(sqlExpression), sql: this.customSql(sqlExpression) };
    const aggregation = textOf(aggregate).toLowerCase();
    if (!/^\w+$/.test(aggregation)) throw new UnsupportedError('one of its metrics is incomplete');
    const argument = this.column(fieldsOf(column).column_name);
    return {
      name: textOf(label) || `${aggregation.toUpperCase()}(${argument.name})`,
      sql:
        aggregation === 'count_distinct'
          ? `count(DISTINCT ${argument.sql})`
          : `${aggregation}(${argument.sql})`,
    };
  }
}
