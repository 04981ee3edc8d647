import type { FilterJoin, JoinedTable } from '../../api/joins.ts';
import type { FilterSpec } from '../../api/types.ts';

/** Returns whether a name in a dashboard refers to a table, which is `namespace.table`. */
export const namesTable = (written: string, table: string, namespace = 'default') =>
  (written.includes('.') ? written : `${namespace}.${written}`).toLowerCase() === table.toLowerCase();

/** The entries of a chart's `filterJoins` for one table. */
export class TableEntries {
  readonly all: FilterJoin[];
  readonly table: JoinedTable;
  readonly namespace: string | undefined;

  constructor(all: FilterJoin[], table: JoinedTable, namespace: string | undefined) {
    this.all = all;
    this.table = table;
    this.namespace = namespace;
  }

  get own(): FilterJoin[] {
    return this.all.filter((entry) => namesTable(entry.table, this.table.table, this.namespace));
  }

  /** Whether filters on the table leave anything to choose. */
  get hasChoice(): boolean {
    const { roles, notices, outerJoined } = this.table;
    return roles.length > 1 || notices.length > 0 || outerJoined || this.own.length > 0;
  }

  /** Returns the entry of a filter, or else of all filters. */
  find(filter?: string): FilterJoin | undefined {
    return this.own.find((entry) => entry.filter === filter);
  }

  /** Lists the filters that name the table, or that have an entry for it. */
  filters(all: FilterSpec[]): FilterSpec[] {
    return all.filter(
      ({ name, targets }) =>
        this.find(name) ||
        targets.some(({ table }) => table && namesTable(table, this.table.table, this.namespace)),
    );
  }

  /** Returns all entries after a change. An entry that chooses nothing is removed. */
  with(filter: string | undefined, change: Pick<FilterJoin, 'roles' | 'effect'>): FilterJoin[] {
    const old = this.find(filter);
    const { effect, roles = [] } = { ...old, ...change };
    const entry: FilterJoin = {
      table: old?.table ?? this.table.table,
      ...(filter && { filter }),
      ...(roles.length > 0 && effect !== 'None' && { roles }),
      ...(effect && { effect }),
    };
    const changed = entry.roles || entry.effect ? [entry] : [];
    return old ? this.all.flatMap((one) => (one === old ? changed : [one])) : [...this.all, ...changed];
  }
}
