import { quoteIdentifier } from '../../ui/sql.ts';
import { UnsupportedError } from './archive.ts';
import type { Term } from './dataset.ts';

/** A sort key: an expression over the source table. */
export interface SortKey {
  term: Term;
  descending: boolean;
}

/** The first SELECT of a chart, the only one that reads the dataset. */
export interface Selection {
  relation: string;
  columns: Term[];
  metrics: Term[];
  /** Lists rows instead of grouping by `columns`. */
  raw?: boolean;
  where: string[];
  having: string[];
  order?: SortKey[];
  limit?: number | undefined;
}

export const selectItem = ({ name, sql }: Term) =>
  sql === quoteIdentifier(name) ? sql : `${sql} AS ${quoteIdentifier(name)}`;

/** Returns a term that refers to a result column of the preceding query step. */
export const reference = ({ name }: { name: string }): Term => ({ name, sql: quoteIdentifier(name) });

export const referenceList = (terms: Term[]) => terms.map(({ name }) => quoteIdentifier(name)).join(', ');

/** `name`, with a numeric suffix if one of `terms` has it. Column names are case-insensitive. */
export function unusedName(name: string, terms: Term[]): string {
  const taken = new Set(terms.map((term) => term.name.toLowerCase()));
  let unused = name;
  for (let i = 2; taken.has(unused.toLowerCase()); i++) unused = `${name} ${i}`;
  return unused;
}

/** Drops duplicate terms, and renames a term if a different expression already has its name. */
export function distinctTerms(terms: Term[], taken: Term[] = []): Term[] {
  const distinct: Term[] = [];
  terms.forEach((term, i) => {
    if (terms.slice(0, i).some(({ name, sql }) => name === term.name && sql === term.sql)) return;
    distinct.push({ ...term, name: unusedName(term.name, [...taken, ...distinct]) });
  });
  return distinct;
}

/** One label for several result columns, as Superset names a series: `north, paid`. */
export function combinedLabel(parts: Term[]): Term {
  const [first] = parts;
  if (first && parts.length === 1) return first;
  const texts = parts.map(({ sql }) =>
    sql.startsWith("'") ? sql : `coalesce(CAST(${sql} AS VARCHAR), '<NULL>')`,
  );
  return { name: parts.map(({ name }) => name).join(', '), sql: `concat_ws(', ', ${texts.join(', ')})` };
}

export function selectSql({
  relation,
  columns,
  metrics,
  raw,
  where,
  having,
  order = [],
  limit,
}: Selection): string {
  const terms = [...columns, ...metrics];
  if (terms.length === 0) throw new UnsupportedError('it names no columns');
  const positions = raw ? [] : columns.map((_, i) => String(i + 1));
  const keys = order.map(({ term, descending }) => {
    const position = terms.findIndex(({ sql }) => sql === term.sql) + 1;
    return `${position || term.sql}${descending ? ' DESC' : ''}`;
  });
  // Also sort by the group columns, so that ties are ordered and the LIMIT selects the same rows every time.
  if (keys.length > 0 && limit)
    keys.push(...positions.filter((at) => !keys.some((key) => key.split(' ')[0] === at)));
  return [
    `SELECT\n  ${terms.map(selectItem).join(',\n  ')}`,
    `FROM ${relation}`,
    where.length > 0 && `WHERE ${where.join('\n  AND ')}`,
    positions.length > 0 && `GROUP BY ${positions.join(', ')}`,
    having.length > 0 && `HAVING ${having.join(' AND ')}`,
    keys.length > 0 && `ORDER BY ${keys.join(', ')}`,
    limit && `LIMIT ${limit}`,
  ]
    .filter(Boolean)
    .join('\n');
}

/** A statement as a chain of common table expressions, each of which reads the one before. Immutable. */
export class Query {
  constructor(
    private readonly last: string,
    private readonly steps: string[] = [],
  ) {}

  /** Appends a step. `build` receives the name of the current result. */
  pipe(build: (input: string) => string): Query {
    const name = `step_${this.steps.length + 1}`;
    return new Query(build(name), [...this.steps, `${name} AS (\n${this.last}\n)`]);
  }

  /** Appends a projection, followed by optional clauses such as ORDER BY. */
  select(terms: Term[], clauses = ''): Query {
    return this.pipe((input) =>
      `SELECT\n  ${terms.map(selectItem).join(',\n  ')}\nFROM ${input}\n${clauses}`.trimEnd(),
    );
  }

  get sql(): string {
    return this.steps.length > 0 ? `WITH ${this.steps.join(',\n')}\n${this.last}` : this.last;
  }
}
