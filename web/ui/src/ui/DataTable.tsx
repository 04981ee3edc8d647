import { type CSSProperties, type ReactNode, useMemo, useState } from 'react';
import { isAmount, type NumberFormat, tableCell, tableFormat, toNumber, typeKind } from './format.ts';
import { ArrowDown, ArrowUp } from './icons.ts';

export interface TableColumn {
  /** The index of the column in a row. */
  at: number;
  title: string;
  /** The column's name in the result, if it differs from the title. */
  name?: string;
  type: string;
  format?: NumberFormat | null;
  /** Whether to show a bar next to each number, proportional to the largest value. */
  bar?: boolean;
  /** Writes a cell that is not null, instead of `format`. */
  write?: ((row: unknown[]) => string) | undefined;
}

interface DataTableProps {
  label: string;
  columns: TableColumn[];
  rows: unknown[][];
  /** Called with the index of a row in `rows`. */
  onRow?: (index: number) => void;
  isSelected?: (row: unknown[]) => boolean;
  styleOf?: (row: unknown[], at: number) => CSSProperties | undefined;
}

const BAR_PX = 56;

/** Renders a cell so that null and the empty string are both visible. */
export function Cell({
  cell,
  type,
  format,
}: {
  cell: unknown;
  type: string;
  format?: NumberFormat | null;
}): ReactNode {
  const text = tableCell(cell, type, format);
  if (text === null) return <span className="null">null</span>;
  if (text === '') return <span className="mut mono">''</span>;
  return text;
}

function compare(a: unknown, b: unknown, numeric: boolean): number {
  if (a === null || a === undefined) return b === null || b === undefined ? 0 : 1;
  if (b === null || b === undefined) return -1;
  if (numeric) return (toNumber(a) ?? 0) - (toNumber(b) ?? 0);
  return String(a) < String(b) ? -1 : String(a) > String(b) ? 1 : 0;
}

const alignment = ({ type, format }: TableColumn) => (isAmount(type, format) ? 'r' : undefined);

/** A sortable table. It is not virtualized, so it suits up to a few thousand rows. */
export function DataTable({
  label,
  columns: inputColumns,
  rows,
  onRow,
  isSelected,
  styleOf,
}: DataTableProps) {
  const columns = useMemo(
    () =>
      inputColumns.map((c) => ({
        ...c,
        format: tableFormat(
          c.format,
          c.name ?? c.title,
          c.type,
          rows.map((row) => row[c.at]),
        ),
      })),
    [inputColumns, rows],
  );
  const [sort, setSort] = useState<{ at: number; down: boolean } | null>(null);
  const sortType = columns.find((c) => c.at === sort?.at)?.type ?? '';
  const order = rows.map((_, i) => i);
  if (sort) {
    const numeric = typeKind(sortType) === 'number';
    order.sort((a, b) => compare(rows[a]?.[sort.at], rows[b]?.[sort.at], numeric) * (sort.down ? -1 : 1));
  }
  const largest = new Map(
    columns
      .filter((c) => c.bar)
      .map((c) => [c.at, Math.max(...rows.map((row) => Math.abs(toNumber(row[c.at]) ?? 0)), 1e-12)]),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="scroll" tabIndex={0} aria-label={label} style={{ position: 'absolute', inset: 0 }}>
      <table className="t">
        <thead>
          <tr>
            {columns.map((column) => {
              const on = sort?.at === column.at;
              return (
                <th
                  key={column.at}
                  className={alignment(column)}
                  aria-sort={on ? (sort.down ? 'descending' : 'ascending') : undefined}
                >
                  <button type="button" onClick={() => setSort({ at: column.at, down: !on || !sort.down })}>
                    {column.title}
                    {on &&
                      (sort.down ? (
                        <ArrowDown size={11} aria-hidden="true" />
                      ) : (
                        <ArrowUp size={11} aria-hidden="true" />
                      ))}
                  </button>
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          {order.map((index) => {
            const row = rows[index] ?? [];
            return (
              <tr
                key={index}
                className={isSelected?.(row) ? 'on' : undefined}
                tabIndex={onRow ? 0 : undefined}
                style={onRow ? { cursor: 'pointer' } : undefined}
                onClick={onRow && (() => onRow(index))}
                onKeyDown={onRow && ((event) => event.key === 'Enter' && onRow(index))}
              >
                {columns.map((column) => (
                  <td key={column.at} className={alignment(column)} style={styleOf?.(row, column.at)}>
                    {column.bar ? (
                      <BarCell column={column} cell={row[column.at]} largest={largest.get(column.at) ?? 1} />
                    ) : column.write && row[column.at] != null ? (
                      column.write(row)
                    ) : (
                      <Cell cell={row[column.at]} type={column.type} format={column.format} />
                    )}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

function BarCell({ column, cell, largest }: { column: TableColumn; cell: unknown; largest: number }) {
  const width = (Math.abs(toNumber(cell) ?? 0) / largest) * BAR_PX;
  return (
    <span className="bar-cell">
      <i style={{ width: `${width.toFixed(0)}px` }} />
      <Cell cell={cell} type={column.type} format={column.format} />
    </span>
  );
}
