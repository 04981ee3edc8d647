import type { ChartSpec } from '../../api/types.ts';
import { axisValuesOf, keyOf } from './axis.ts';
import { columnAt, encoded, measureName, measureText, type RenderSpec, type ResultData } from './data.ts';
import { isTotal } from './grouping.ts';
import { starredLabel } from './incomplete.ts';
import { specOf } from './measures.ts';

/** A value of a row or column field, with the values nested below it. The root stands for all values. */
export interface PivotGroup {
  /** Identifies the group within its axis, also across results. */
  key: string;
  label: string;
  /** The groups from the outermost field to this one; empty for the root. */
  path: PivotGroup[];
  children: Map<string, PivotGroup>;
  /** Whether the result has rows for the group itself: its values if it is innermost, otherwise its totals. */
  hasRows: boolean;
}

/** The row or column fields of a pivot table, and their values. */
export interface PivotAxis {
  fields: number[];
  root: PivotGroup;
  /** The group of each result row; undefined for a total that does not follow the nesting of the fields. */
  groups: (PivotGroup | undefined)[];
}

/** A pivot table. All its numbers, including the totals, are cells of the result. */
export interface Pivot {
  rows: PivotAxis;
  columns: PivotAxis;
  measures: { at: number; title: string }[];
  /** Returns the index of the result row of a cell; undefined for an empty cell. */
  rowAt: (row: PivotGroup, column: PivotGroup) => number | undefined;
  /** Formats a measure of a result row. */
  text: (row: number | undefined, measure: number) => string;
}

/** Returns the column indexes of the row fields and the column fields, outermost first. */
export function pivotFields(spec: ChartSpec, data: ResultData): { rows: number[]; columns: number[] } {
  const { x, y = [], columns = [] } = spec.encoding ?? {};
  const indexes = (names: (string | undefined)[]) =>
    names.map((name) => columnAt(data, name)).filter((at) => at >= 0);
  return { rows: indexes(y), columns: indexes([x, ...columns]) };
}

/** Returns the indexes of the measure columns: `value`, then `values`. */
export function pivotMeasures(spec: ChartSpec, data: ResultData): number[] {
  const more = (spec.encoding?.values ?? []).map((name) => columnAt(data, name)).filter((at) => at >= 0);
  return [...new Set([encoded(spec, data).value, ...more])];
}

/**
 * Returns the row indexes in the order of an axis. A structured query has sorted the rows that total the
 * other axis, and these contain every group. Other results are sorted by their values.
 */
function sortedRows(spec: ChartSpec, data: ResultData, fields: number[], across: number[]): number[] {
  const all = [...data.rows.keys()];
  const margin = all.filter((i) => across.every((at) => isTotal(data, data.rows[i]?.[at])));
  if (spec.structuredQuery && margin.length > 0) return [...margin, ...all];
  const levels = fields.map((at) => new Map(axisValuesOf([data], at).map(({ key }, rank) => [key, rank])));
  const ranks = data.rows.map((row) =>
    fields.map((at, level) => levels[level]?.get(keyOf(data, row, at)) ?? 0),
  );
  return all.sort(
    (a, b) => ranks[a]?.map((rank, level) => rank - (ranks[b]?.[level] ?? 0)).find(Boolean) ?? 0,
  );
}

function axisOf(spec: ChartSpec, data: ResultData, fields: number[], across: number[]): PivotAxis {
  const root: PivotGroup = { key: '', label: '', path: [], children: new Map(), hasRows: false };
  const groups: PivotAxis['groups'] = data.rows.map(() => undefined);
  for (const i of sortedRows(spec, data, fields, across)) {
    const row = data.rows[i] ?? [];
    const given = fields.filter((at) => !isTotal(data, row[at]));
    if (given.some((at, level) => at !== fields[level])) continue;
    let group = root;
    for (const at of given) {
      const key = group.key + JSON.stringify(keyOf(data, row, at));
      let child = group.children.get(key);
      if (!child) {
        child = {
          key,
          label: starredLabel(data, row, at),
          path: [...group.path],
          children: new Map(),
          hasRows: false,
        };
        child.path.push(child);
        group.children.set(key, child);
      }
      group = child;
    }
    group.hasRows = true;
    groups[i] = group;
  }
  return { fields, root, groups };
}

/** Builds a pivot table. If `data` does not come from `planChart`, a cell may have several rows. */
export function pivot(spec: RenderSpec, data: ResultData): Pivot {
  const fields = pivotFields(spec, data);
  const rows = axisOf(spec, data, fields.rows, fields.columns);
  const columns = axisOf(spec, data, fields.columns, fields.rows);
  const cells = new Map(data.rows.map((_, i) => [`${rows.groups[i]?.key}|${columns.groups[i]?.key}`, i]));
  const measures = pivotMeasures(spec, data);
  const specs = new Map(measures.map((at) => [at, specOf(spec, data, at)]));
  return {
    rows,
    columns,
    measures: measures.map((at) => ({ at, title: measureName(data, at) })),
    rowAt: (row, column) => cells.get(`${row.key}|${column.key}`),
    text: (row, at) =>
      row === undefined ? '' : measureText(specs.get(at) ?? spec, data.rows[row] ?? [], at),
  };
}

/** Returns the group of each table row or column, with totals after their members. */
export function linesOf(group: PivotGroup, collapsed?: ReadonlySet<string>): PivotGroup[] {
  if (collapsed?.has(group.key)) return [group];
  const members = [...group.children.values()].flatMap((child) => linesOf(child, collapsed));
  return group.hasRows ? [...members, group] : members;
}

/** Whether a line of the axis totals further fields. */
export const isTotalLine = (axis: PivotAxis, line: PivotGroup) => line.path.length < axis.fields.length;

/** A header cell, which covers `lines` rows or columns of the table and `levels` fields. */
export interface PivotHeader {
  label: string;
  lines: number;
  levels: number;
  level: number;
  /** The group that the header collapses or expands, if any. */
  group: PivotGroup | undefined;
}

/** Returns the headers that start at each line, outermost first. */
export function headersOf(
  axis: PivotAxis,
  lines: PivotGroup[],
  collapsed?: ReadonlySet<string>,
): PivotHeader[][] {
  const open = new Map<PivotGroup, PivotHeader>();
  return lines.map((line) => {
    const started: PivotHeader[] = [];
    line.path.slice(0, -1).forEach((group, level) => {
      const header = open.get(group) ?? { label: group.label, lines: 0, levels: 1, level, group };
      if (header.lines++ === 0) started.push(header);
      open.set(group, header);
    });
    const level = Math.max(0, line.path.length - 1);
    const isCollapsed = collapsed?.has(line.key) === true;
    const total = line === axis.root ? 'Total' : `${line.label} total`;
    const label = isTotalLine(axis, line) && !isCollapsed ? total : line.label;
    const own = {
      label,
      lines: 1,
      levels: axis.fields.length - level,
      level,
      group: isCollapsed ? line : undefined,
    };
    return axis.fields.length === 0 ? [] : [...started, own];
  });
}
