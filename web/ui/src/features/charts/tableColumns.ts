import type { TableColumn } from '../../ui/DataTable.tsx';
import { dataTime, typeKind } from '../../ui/format.ts';
import { hasZone } from '../../ui/periods.ts';
import {
  columnAt,
  columnCells,
  grainOf,
  isTime,
  measureName,
  type RenderSpec,
  type ResultData,
  timeAt,
  typeAt,
} from './data.ts';
import { starredLabel } from './incomplete.ts';
import { specOf } from './measures.ts';

const PERIOD_NAME = /year|quarter|month|period/i;

/** Returns a function that writes the cells of a time column; undefined if it would have to round them. */
function timeWriter(data: ResultData, at: number): TableColumn['write'] {
  if (!isTime(data, at)) return undefined;
  const grain = grainOf(data, at);
  // Dates that happen to be the first of their months are still dates.
  const isPeriod = data.periods?.[at] !== undefined || PERIOD_NAME.test(data.columns[at]?.name ?? '');
  if (isPeriod && grain !== 'second') return (row) => starredLabel(data, row, at);
  if (columnCells(data, at).some((cell) => /\.\d*[1-9]/.test(String(cell)))) return undefined;
  // Without a calendar, the text of the cell names its zone.
  if (hasZone(typeAt(data, at)) && !data.calendar) return undefined;
  return (row) => {
    const time = timeAt(data, row[at], at);
    return time === null
      ? String(row[at])
      : dataTime(time, grain === 'year' || grain === 'month' ? 'day' : grain);
  };
}

/** Returns the columns that a Table chart lists, or all columns if it lists none or `all` is set. `spec` and `data` must come from `planChart`. */
export function tableColumns(spec: RenderSpec, data: ResultData, all = false): TableColumn[] {
  const columnOf = (at: number): TableColumn => {
    const { format } = specOf({ name: spec.name, type: spec.type, formats: spec.formats }, data, at);
    const type = typeAt(data, at);
    return {
      at,
      title: measureName(data, at),
      name: data.columns[at]?.name ?? '',
      type,
      format: format && Object.keys(format).length > 0 && typeKind(type) === 'number' ? format : null,
      write: timeWriter(data, at),
    };
  };
  const listed = all ? [] : (spec.columns ?? []);
  if (listed.length === 0) return data.columns.map((_, at) => columnOf(at));
  return listed.flatMap(({ name, title, format, bar = false }) => {
    const column = columnOf(columnAt(data, name));
    if (column.at < 0) return [];
    return {
      ...column,
      title: (title ?? column.title) + (format?.unit ? `, ${format.unit}` : ''),
      format: format ?? (spec.structuredQuery ? (column.format ?? null) : null),
      bar,
    };
  });
}

/** Returns a table of all rows and columns of a chart, with the chart's labels and formats. */
export function asTable({ limit: _limit, columns: _columns, display, ...spec }: RenderSpec): RenderSpec {
  return { ...spec, type: 'Table', display: { measures: display?.measures ?? [] } };
}
