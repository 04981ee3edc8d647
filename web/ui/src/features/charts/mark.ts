import type { ChartSpec } from '../../api/types.ts';
import { periodOf } from './bigNumberText.ts';
import { columnAt, encoded, isNumber, labelOf, typeAt } from './data.ts';
import { isOther, isTotal } from './grouping.ts';
import { pivotFields } from './pivot.ts';
import type { ChartPlan } from './plan.ts';

/** A point in the browser's viewport, in pixels. */
export interface Position {
  x: number;
  y: number;
}

/** A bar, point, region, table row or pivot cell that the user has selected. */
export interface SelectedMark {
  /** The index of its row in the query result; -1 for an Other that combines several rows. */
  row: number;
  /** The values that identify it. Columns that it totals, or in which it is Other, are left out. */
  dimensions: { column: string; type: string; cell: unknown; label: string }[];
  /** The columns in which it is Other. */
  other: string[];
  /** The column of its measure; undefined for a table row. */
  measure: string | undefined;
  position: Position;
}

/** Receives a selected mark. `row` is `mark.row`. */
export type MarkListener = (row: number, mark: SelectedMark) => void;

/** Whether a row of the query result is part of the current selection. */
export type RowSelection = (row: unknown[]) => boolean;

function dimensionColumns({ spec, data }: ChartPlan): number[] {
  const query = spec.structuredQuery;
  if (query && !query.ungrouped) return (query.dimensions ?? []).map((_, at) => at);
  const { x, y, series, label } = encoded(spec, data);
  const [firstY = -1] = y;
  const columns: Partial<Record<ChartSpec['type'], () => number[]>> = {
    BigNumber: () => (spec.encoding?.x && periodOf(spec, data) ? [x] : []),
    Gauge: () => (spec.encoding?.x ? [x] : []),
    HeatMap: () => [x, firstY],
    Sankey: () => [x, firstY],
    Scatter: () => (label < 0 && series < 0 ? [x] : [label, series]),
    PointMap: () => (label < 0 ? [x, firstY, series] : [label, series]),
    PivotTable: () => Object.values(pivotFields(spec, data)).flat(),
    Table: () => [
      ...[...data.columns.keys()].filter((at) => !isNumber(data, at)),
      columnAt(data, spec.crossFilter?.field),
    ],
  };
  return [...new Set(columns[spec.type]?.() ?? [x, series])].filter((at) => at >= 0);
}

/** Describes the mark of a planned row. `measure` is a column index, or -1. */
export function markOf(plan: ChartPlan, row: number, measure: number, position: Position): SelectedMark {
  const { data } = plan;
  const cells = data.rows[row] ?? [];
  const nameOf = (at: number) => data.columns[at]?.name ?? '';
  const columns = dimensionColumns(plan).filter((at) => !isTotal(data, cells[at]));
  return {
    row: plan.sourceRows[row] ?? -1,
    dimensions: columns
      .filter((at) => !isOther(data, cells[at]))
      .map((at) => ({
        column: nameOf(at),
        type: typeAt(data, at),
        cell: cells[at],
        label: labelOf(data, cells, at),
      })),
    other: columns.filter((at) => isOther(data, cells[at])).map(nameOf),
    measure: data.columns[measure]?.name,
    position,
  };
}

/** Adapts a selection of result rows to the rows of a plan, whose cells may have been replaced. */
export function plannedSelection(plan: ChartPlan, rows: unknown[][], isSelected: RowSelection): RowSelection {
  const selected = new Set(
    plan.data.rows.filter((_, i) => {
      const source = rows[plan.sourceRows[i] ?? -1];
      return source !== undefined && isSelected(source);
    }),
  );
  return (row) => selected.has(row);
}

export function centerOf(element: Element): Position {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

/** Returns where a click happened. A click that the keyboard caused happens at the center of its target. */
export const positionOf = (event: React.MouseEvent): Position =>
  event.detail > 0 ? { x: event.clientX, y: event.clientY } : centerOf(event.target as Element);
