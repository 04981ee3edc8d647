import type { QueryFilter } from '../../api/structured.ts';
import { patched } from './patch.ts';

/** Returns the filters as lists of alternatives. A row must match one filter of each list. */
export function clausesOf(filters: QueryFilter[]): QueryFilter[][] {
  const clauses = new Map<string | number, QueryFilter[]>();
  for (const [i, filter] of filters.entries())
    clauses.set(filter.group ?? i, [...(clauses.get(filter.group ?? i) ?? []), filter]);
  return [...clauses.values()];
}

/** The inverse of `clausesOf`. Only lists of several filters get a group. */
export const filtersOf = (clauses: QueryFilter[][]): QueryFilter[] =>
  clauses.flatMap((clause, i) =>
    clause.map((filter) => patched(filter, { group: clause.length > 1 ? `any${i + 1}` : undefined })),
  );

/** Whether two filters can be alternatives: both must be on fields, or both on measures. */
export const canCombine = (a: QueryFilter, b: QueryFilter) =>
  (a.measure === undefined) === (b.measure === undefined);

/** Combines the filter at a position of `clausesOf(filters).flat()` with the one before it, by OR or by AND. */
export function withConnective(filters: QueryFilter[], index: number, isOr: boolean): QueryFilter[] {
  const linked = clausesOf(filters).flatMap((clause) => clause.map((filter, i) => ({ filter, or: i > 0 })));
  const clauses: QueryFilter[][] = [];
  for (const [i, { filter, or }] of linked.entries()) {
    if (i === index ? isOr : or) clauses.at(-1)?.push(filter);
    else clauses.push([filter]);
  }
  return filtersOf(clauses);
}
