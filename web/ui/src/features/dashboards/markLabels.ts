import { exact, toNumber } from '../../ui/format.ts';
import { humanize } from '../../ui/labels.ts';
import { asPeriod, localTime, periodLabel } from '../../ui/periods.ts';
import { columnLabels } from '../charts/columnLabels.ts';
import type { RenderSpec } from '../charts/data.ts';
import { valueLabel } from '../filters/filterLabels.ts';
import type { Mark, MarkColumn } from './marks.ts';

type Cell = Mark['values'][string];

function periodOf(cell: Cell, column: MarkColumn | undefined, chart: RenderSpec | undefined) {
  const period = asPeriod(column?.grain);
  if (!period || typeof cell !== 'string') return undefined;
  // A mark has no types, but only an instant ends with a zone.
  const time = localTime(cell, cell.endsWith('Z') ? 'TIMESTAMPTZ' : 'TIMESTAMP', chart?.calendar);
  return time === null ? undefined : periodLabel(time, period, chart?.calendar);
}

function cellLabel(cell: Cell, column: MarkColumn | undefined): string {
  if (cell === null) return valueLabel(null);
  const start = toNumber(cell);
  if (column?.binWidth && start !== null) return `${exact(start)} to under ${exact(start + column.binWidth)}`;
  return valueLabel(String(cell));
}

/**
 * Describes a mark: `Origin ORD, Mar 2001`. A total over all dimensions has an empty description.
 *
 * @param chart provides the labels of the columns and the calendar
 */
export function describeMark(mark: Mark, columns: MarkColumn[] | undefined, chart?: RenderSpec): string {
  const labels = new Map(Object.entries(chart ? columnLabels(chart, chart.titles) : {}));
  const label = (name: string) => labels.get(name) ?? humanize(name);
  const values = Object.entries(mark.values).map(([name, cell]) => {
    const column = columns?.find((one) => one.name === name);
    return periodOf(cell, column, chart) ?? `${label(name)} ${cellLabel(cell, column)}`;
  });
  return [...values, ...(mark.other ?? []).map((name) => `${label(name)} Other`)].join(', ');
}
