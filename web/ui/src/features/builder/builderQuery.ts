import { typeKind } from '../../ui/format.ts';
import { quoteIdentifier } from '../../ui/sql.ts';

/**
 * Ways to group by time. A grain is a calendar period, such as a month. A cycle is a position that repeats,
 * such as the weekday.
 */
export const GRAINS = ['year', 'quarter', 'month', 'week', 'day', 'hour'] as const;
export const CYCLES = ['hour of day', 'weekday', 'month of year'] as const;
export type Grain = (typeof GRAINS)[number] | (typeof CYCLES)[number];

/** A column to group by. */
export interface Group {
  column: string;
  /** The time grain, for a date or timestamp column. */
  grain?: Grain;
  /** The bin width, for a numeric column. */
  step?: number;
}

export const AGGREGATES = [
  'count',
  'distinct',
  'sum',
  'mean',
  'median',
  'min',
  'max',
  'p25',
  'p75',
  'p90',
] as const;
export type Aggregate = (typeof AGGREGATES)[number];

/** An aggregate that is computed for each group. Only the row count has no column. */
export interface Measure {
  aggregate: Aggregate;
  column?: string;
}

/** Sort orders: by group, by the first measure descending, or by group descending. */
const ORDERS = ['groups', 'largest', 'newest'] as const;
export type Order = (typeof ORDERS)[number];

/** An aggregate query on one table, as the builder edits it without SQL. */
export interface BuilderQuery {
  /** The table name in SQL syntax: `flights` or `sales.orders`. */
  table: string;
  groups: Group[];
  measures: Measure[];
  order: Order;
  limit: number | null;
  /** With several groups, the index of the group on the axis. Rows are sorted by this group first. */
  category?: number;
}

const FUNCTIONS: Record<Aggregate, (column: string) => string> = {
  count: () => 'count(*)',
  distinct: (column) => `count(DISTINCT ${column})`,
  sum: (column) => `sum(${column})`,
  mean: (column) => `avg(${column})`,
  median: (column) => `median(${column})`,
  min: (column) => `min(${column})`,
  max: (column) => `max(${column})`,
  p25: (column) => `quantile_cont(${column}, 0.25)`,
  p75: (column) => `quantile_cont(${column}, 0.75)`,
  p90: (column) => `quantile_cont(${column}, 0.9)`,
};

function groupSql({ column, grain, step }: Group): string {
  const name = quoteIdentifier(column);
  if (step !== undefined) return `floor(${name} / ${step}) * ${step}`;
  switch (grain) {
    case undefined:
      return name;
    case 'hour of day':
      return `hour(${name})`;
    case 'weekday':
      return `dayname(${name})`;
    case 'month of year':
      return `monthname(${name})`;
    default:
      return `date_trunc('${grain}', ${name})`;
  }
}

const measureSql = ({ aggregate, column }: Measure) => FUNCTIONS[aggregate](quoteIdentifier(column ?? ''));

/** Returns the unique column names of the result: groups first, then measures. */
export function columnNames({ groups, measures }: BuilderQuery): string[] {
  const wanted = [
    ...groups.map(({ column, grain }) => grain?.replaceAll(' ', '_') ?? column),
    ...measures.map(({ aggregate, column }) => (column ? `${aggregate}_${column}` : 'number_of_rows')),
  ];
  const names: string[] = [];
  for (const name of wanted) {
    let free = name;
    for (let i = 2; names.some((n) => n.toLowerCase() === free.toLowerCase()); i++) free = `${name}_${i}`;
    names.push(free);
  }
  return names;
}

const CATEGORY = '"ranked category"';
const TOTAL = '"category total"';

/**
 * Returns a JOIN that adds each category's overall measure, for ranking the categories. The measure is
 * computed from the table rather than summed over groups, so it is also correct for averages.
 */
const totalsJoin = (table: string, category: string, measure: string) =>
  `JOIN (SELECT ${category} AS ${CATEGORY}, ${measure} AS ${TOTAL} FROM ${table} GROUP BY 1)\n` +
  `  ON ${category} IS NOT DISTINCT FROM ${CATEGORY}`;

/** Generates the SQL of a builder query. */
export function sqlOf(query: BuilderQuery): string {
  const { table, groups, measures, order, limit, category } = query;
  const names = columnNames(query);
  const terms = [...groups.map(groupSql), ...measures.map(measureSql)];
  const columns = terms.map((term, i) => {
    const name = quoteIdentifier(names[i] ?? '');
    return `  ${term === name ? name : `${term} AS ${name}`}`;
  });
  const lines = ['SELECT', columns.join(',\n'), `FROM ${table}`];
  const positions = groups.map((_, i) => i + 1);
  const lead = (category ?? 0) + 1;
  const keys = [
    order === 'newest' ? `${lead} DESC` : lead,
    ...positions.filter((position) => position !== lead),
  ];
  if (order === 'largest' && measures.length > 0) {
    if (category !== undefined)
      lines.push(totalsJoin(table, terms[category] ?? '', terms[groups.length] ?? ''));
    keys.unshift(category === undefined ? `${groups.length + 1} DESC` : `max(${TOTAL}) DESC`);
  }
  if (groups.length > 0 && measures.length > 0) lines.push(`GROUP BY ${positions.join(', ')}`);
  if (groups.length > 0) lines.push(`ORDER BY ${keys.join(', ')}`);
  if (limit !== null) lines.push(`LIMIT ${limit}`);
  return lines.join('\n');
}

const NAME = /^(?:[A-Za-z_][A-Za-z0-9_]*|"(?:[^"]|"")+")$/;
const AS = / AS (?:[A-Za-z_][A-Za-z0-9_]*|"(?:[^"]|"")+")$/;
const unquoted = (name: string) => (name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name);

function readGroup(term: string): Group | null {
  if (NAME.test(term)) return { column: unquoted(term) };
  const step = /^floor\((.+) \/ ([\d.]+)\) \* \2$/.exec(term);
  if (step) return { column: unquoted(step[1] ?? ''), step: Number(step[2]) };
  const period = /^date_trunc\('(\w+)', (.+)\)$/.exec(term);
  if (period) return { column: unquoted(period[2] ?? ''), grain: period[1] as Grain };
  const cycle = /^(hour|dayname|monthname)\((.+)\)$/.exec(term);
  const grains: Record<string, Grain> = {
    hour: 'hour of day',
    dayname: 'weekday',
    monthname: 'month of year',
  };
  const grain = grains[cycle?.[1] ?? ''];
  return cycle && grain ? { column: unquoted(cycle[2] ?? ''), grain } : null;
}

function readMeasure(term: string): Measure | null {
  if (term === 'count(*)') return { aggregate: 'count' };
  for (const aggregate of AGGREGATES) {
    const [before = '', after = ''] = FUNCTIONS[aggregate]('\n').split('\n');
    if (aggregate !== 'count' && term.startsWith(before) && term.endsWith(after)) {
      return { aggregate, column: unquoted(term.slice(before.length, term.length - after.length)) };
    }
  }
  return null;
}

/**
 * Parses SQL that `sqlOf` generated back into a builder query; returns null for any other SQL. This lets the
 * builder reopen its charts although their YAML contains only plain SQL.
 */
export function parseBuilderQuery(sql: string): BuilderQuery | null {
  const text = sql.trim();
  const parts = /^SELECT\n([\s\S]+?)\nFROM (.+)([\s\S]*)$/.exec(text);
  if (!parts) return null;
  const query: BuilderQuery = {
    table: parts[2] ?? '',
    groups: [],
    measures: [],
    order: 'groups',
    limit: Number(/\nLIMIT (\d+)$/.exec(parts[3] ?? '')?.[1] ?? 0) || null,
  };
  for (const line of (parts[1] ?? '').split(',\n')) {
    const term = line.trim().replace(AS, '');
    const measure = readMeasure(term);
    const group = measure ? null : readGroup(term);
    if (measure) query.measures.push(measure);
    else if (group) query.groups.push(group);
    else return null;
  }
  const variants = [query, ...query.groups.map((_, category) => ({ ...query, category }))];
  return (
    variants
      .flatMap((variant) => ORDERS.map((order) => ({ ...variant, order })))
      .find((candidate) => sqlOf(candidate) === text) ?? null
  );
}

export interface Field {
  name: string;
  type: string;
}

/** The approximate number of bins for a numeric range. */
const BINS = 20;

/** Returns a group for a column, with a default grain or bin width for its type. */
export function groupBy(field: Field, range?: { min: number; max: number }): Group {
  const kind = typeKind(field.type);
  if (kind === 'time') return { column: field.name, grain: 'month' };
  if (kind !== 'number' || !range || range.max - range.min <= BINS * 2) return { column: field.name };
  const rough = (range.max - range.min) / BINS;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = ([1, 2, 5, 10].find((f) => f * power >= rough) ?? 10) * power;
  return { column: field.name, step: Number(step.toPrecision(1)) };
}

/** Describes a measure for use in a chart title. */
export function measureLabel({ aggregate, column }: Measure): string {
  const name = (column ?? '').replaceAll('_', ' ');
  const labels: Record<Aggregate, string> = {
    count: 'Rows',
    distinct: `Distinct ${name}`,
    sum: `Sum of ${name}`,
    mean: `Mean ${name}`,
    median: `Median ${name}`,
    min: `Lowest ${name}`,
    max: `Highest ${name}`,
    p25: `First quartile of ${name}`,
    p75: `Third quartile of ${name}`,
    p90: `P90 of ${name}`,
  };
  return labels[aggregate];
}

/** Generates a chart title for a builder query. */
export function titleOf({ table, groups, measures }: BuilderQuery): string {
  const counted = table.split('.').at(-1)?.replaceAll('"', '').replaceAll('_', ' ') ?? 'Rows';
  // The five measures of a box plot are named by their common column.
  const [first] = measures;
  const sameColumn = first?.column && measures.length > 2 && measures.every((m) => m.column === first.column);
  const subjects = sameColumn
    ? [first.column?.replaceAll('_', ' ') ?? '']
    : measures.map((m) => (m.aggregate === 'count' ? counted : measureLabel(m).toLowerCase()));
  const by = groups.map(({ column, grain }) => grain ?? column.replaceAll('_', ' '));
  const title = `${subjects.join(', ') || counted}${by.length > 0 ? ` by ${by.join(' and ')}` : ''}`;
  return title.charAt(0).toUpperCase() + title.slice(1);
}
