import { dataTime, exact, toNumber, toTime } from '../../ui/format.ts';
import { valueLabel } from '../filters/filterLabels.ts';
import type { Mark, MarkColumn } from './marks.ts';

function periodLabel(time: number, grain: MarkColumn['grain']): string | undefined {
  const date = new Date(time);
  const labels: Record<string, string> = {
    Year: dataTime(time, 'year'),
    Quarter: `Q${Math.floor(date.getUTCMonth() / 3) + 1} ${date.getUTCFullYear()}`,
    Month: dataTime(time, 'month'),
    Week: `week of ${dataTime(time, 'day')}`,
    Day: dataTime(time, 'day'),
    Hour: dataTime(time, 'minute'),
  };
  return grain ? labels[grain] : undefined;
}

function cellLabel(cell: Mark['values'][string], column: MarkColumn | undefined): string {
  if (cell === null) return valueLabel(null);
  const start = toNumber(cell);
  if (column?.binWidth && start !== null) return `${exact(start)} to under ${exact(start + column.binWidth)}`;
  const time = typeof cell === 'string' && column?.grain ? toTime(cell) : null;
  return (time === null ? undefined : periodLabel(time, column?.grain)) ?? valueLabel(String(cell));
}

/** Returns the name and the formatted value of each dimension of a mark. */
export function markParts(mark: Mark, columns: MarkColumn[] | undefined): { name: string; text: string }[] {
  const labeled = Object.entries(mark.values).map(([name, cell]) => ({
    name,
    text: cellLabel(
      cell,
      columns?.find((column) => column.name === name),
    ),
  }));
  return [...labeled, ...(mark.other ?? []).map((name) => ({ name, text: 'Other' }))].map(
    ({ name, text }) => ({
      name: name.replaceAll('_', ' '),
      text,
    }),
  );
}

/** Describes a mark: `origin ORD, month Mar 2001`. A total over all dimensions has an empty description. */
export const describeMark = (mark: Mark, columns: MarkColumn[] | undefined) =>
  markParts(mark, columns)
    .map(({ name, text }) => `${name} ${text}`)
    .join(', ');
