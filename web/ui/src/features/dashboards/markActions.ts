import type { ChartMarks } from '../../api/schema.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import type { SelectedMark } from '../charts/mark.ts';
import { isSameName, type Mark, type MarkColumn, markFields } from './marks.ts';

/** The mark that a selection stands for, and the reasons for which actions on it are unavailable. */
export interface MarkActions {
  mark: Mark;
  noFilter?: string | undefined;
  noRows?: string | undefined;
  /** The reason why the chart's query cannot be grouped differently or opened in the builder. */
  noQuery?: string | undefined;
}

/** The chart types in which a mark is one row of the result, even if it does not show all of its columns. */
const ROW_TYPES = ['Table', 'Scatter', 'PointMap'];

function markOf(
  chart: ChartSpec,
  data: Pick<ChartData, 'columns' | 'rows'>,
  selected: SelectedMark,
  columns?: MarkColumn[],
): Mark {
  const row = data.rows[selected.row];
  const wholeRow = row && !chart.structuredQuery && ROW_TYPES.includes(chart.type);
  const cells = wholeRow
    ? data.columns.map(({ name }, at) => ({ column: name, cell: row[at] }))
    : selected.dimensions;
  // The engine spells a column as the table does, which may differ from the query.
  const values = cells.flatMap(({ column, cell }) => {
    const name = columns ? columns.find((known) => isSameName(known.name, column))?.name : column;
    return name === undefined ? [] : [[name, cell ?? null]];
  });
  return { values: Object.fromEntries(values), ...(selected.other.length > 0 && { other: selected.other }) };
}

/**
 * Determines the actions on a mark.
 *
 * @param columns the columns that identify the chart's marks; undefined if every column does
 * @param analysis the server's analysis of a chart with hand-written SQL
 */
export function actionsOf(
  chart: ChartSpec,
  data: Pick<ChartData, 'columns' | 'rows'>,
  selected: SelectedMark,
  columns: MarkColumn[] | undefined,
  analysis: ChartMarks | undefined,
): MarkActions {
  const mark = markOf(chart, data, selected, columns);
  const fields = markFields(mark);
  const none = (reason: string) => ({ mark, noFilter: reason, noRows: reason, noQuery: reason });
  if (selected.row < 0) return none('This mark combines several values. Select them in View as table.');
  if (Object.values(mark.values).some((cell) => typeof cell === 'object' && cell !== null))
    return none('This mark has a list or struct value.');
  const measure = chart.structuredQuery?.measures?.find(({ name }) => name === selected.measure);
  if (measure?.calculation === 'PreviousPeriod')
    return none('This value belongs to an earlier period. Select the mark of that period.');
  const noFilter =
    fields.length > 0
      ? undefined
      : selected.dimensions.length > 0
        ? 'The chart’s SQL computes this value, or Weir cannot trace it to a table column.'
        : 'This mark covers all rows.';
  if (chart.structuredQuery) return { mark, noFilter };
  const unnamed = columns?.find(({ name }) => !fields.includes(name));
  const noRows =
    (analysis ? analysis.noRows : 'The chart’s SQL was not analyzed. Reload the page.') ??
    (unnamed && `The chart’s SQL also groups by ${unnamed.name}, which this mark does not show.`);
  return { mark, noFilter, noRows, noQuery: noRows ?? analysis?.noQuery ?? undefined };
}
