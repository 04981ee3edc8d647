// Earlier versions of the builder stored their charts as SQL. This module recognizes that SQL and converts it.
import type { QueryDimension, StructuredQuery } from '../../api/structured.ts';
import { quoteIdentifier } from '../../ui/sql.ts';
import type { Aggregate as StructuredAggregate } from '../structured-query/fields.ts';
import { freeName } from '../structured-query/patch.ts';
import { plainName, unquoted } from '../structured-query/tables.ts';

const GRAINS = {
  year: 'Year',
  quarter: 'Quarter',
  month: 'Month',
  week: 'Week',
  day: 'Day',
  hour: 'Hour',
  'hour of day': 'HourOfDay',
  weekday: 'Weekday',
  'month of year': 'MonthOfYear',
} satisfies Record<string, QueryDimension['grain']>;
type Grain = keyof typeof GRAINS;

/** A column to group by. */
interface Group {
  column: string;
  /** The time grain, for a date or timestamp column. */
  grain?: Grain;
  /** The bin width, for a numeric column. */
  step?: number;
}

const AGGREGATES = {
  count: 'Count',
  distinct: 'CountDistinct',
  sum: 'Sum',
  mean: 'Average',
  median: 'Median',
  min: 'Min',
  max: 'Max',
  p25: 'P25',
  p75: 'P75',
  p90: 'P90',
} satisfies Record<string, StructuredAggregate>;
type Aggregate = keyof typeof AGGREGATES;

/** An aggregate that is computed for each group. Only the row count has no column. */
interface Measure {
  aggregate: Aggregate;
  column?: string;
}

/** Sort orders: by group, by the first measure descending, or by group descending. */
const ORDERS = ['groups', 'largest', 'newest'] as const;
type Order = (typeof ORDERS)[number];

interface LegacyQuery {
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
function columnNames({ groups, measures }: LegacyQuery): string[] {
  const wanted = [
    ...groups.map(({ column, grain }) => grain?.replaceAll(' ', '_') ?? column),
    ...measures.map(({ aggregate, column }) => (column ? `${aggregate}_${column}` : 'number_of_rows')),
  ];
  const names: string[] = [];
  for (const name of wanted) names.push(freeName(name, names));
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

/** Generates the SQL that the builder stored, to prove that parsing lost nothing. */
function sqlOf(query: LegacyQuery): string {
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

function readGroup(term: string): Group | null {
  if (NAME.test(term)) return { column: unquoted(term) };
  const step = /^floor\((.+) \/ ([\d.]+)\) \* \2$/.exec(term);
  if (step) return { column: unquoted(step[1] ?? ''), step: Number(step[2]) };
  const period = /^date_trunc\('(\w+)', (.+)\)$/.exec(term);
  if (period && (period[1] ?? '') in GRAINS)
    return { column: unquoted(period[2] ?? ''), grain: period[1] as Grain };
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
  for (const aggregate of Object.keys(AGGREGATES) as Aggregate[]) {
    const [before = '', after = ''] = FUNCTIONS[aggregate]('\n').split('\n');
    if (aggregate !== 'count' && term.startsWith(before) && term.endsWith(after)) {
      return { aggregate, column: unquoted(term.slice(before.length, term.length - after.length)) };
    }
  }
  return null;
}

function parseLegacyQuery(sql: string): LegacyQuery | null {
  const text = sql.trim();
  const parts = /^SELECT\n([\s\S]+?)\nFROM (.+)([\s\S]*)$/.exec(text);
  if (!parts) return null;
  const query: LegacyQuery = {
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

function sortOf(
  { groups, measures, order, category }: LegacyQuery,
  names: string[],
): StructuredQuery['sort'] {
  const lead = names[category ?? 0] ?? '';
  const measure = names[groups.length] ?? '';
  if (groups.length === 0) return undefined;
  if (order === 'newest') return [{ by: lead, descending: true }];
  if (order === 'groups' || measures.length === 0) return category ? [{ by: lead }] : undefined;
  return [
    category === undefined
      ? { by: measure, descending: true }
      : { by: lead, total: measure, descending: true },
  ];
}

/** Converts SQL from an earlier builder to a structured query with the same result; null for any other SQL. */
export function convertLegacySql(sql: string): StructuredQuery | null {
  const query = parseLegacyQuery(sql);
  const table = query && plainName(query.table);
  if (!query || !table || query.measures.length === 0) return null;
  const { groups, measures, limit } = query;
  const names = columnNames(query);
  const sort = sortOf(query, names);
  return {
    table,
    dimensions: groups.map(({ column, grain, step }, i) => ({
      field: column,
      ...(names[i] !== column && { name: names[i] }),
      ...(grain && { grain: GRAINS[grain] }),
      ...(step !== undefined && { binWidth: step }),
    })),
    measures: measures.map(({ aggregate, column }, i) => ({
      aggregate: AGGREGATES[aggregate],
      ...(column && { field: column }),
      name: names[groups.length + i],
    })),
    ...(sort && { sort }),
    ...(limit !== null && { limit }),
  };
}
