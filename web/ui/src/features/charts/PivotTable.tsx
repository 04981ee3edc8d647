import { useMemo, useRef, useState } from 'react';
import { tokensOf, useTheme } from '../../ui/theme.ts';
import { ChartFrame } from './ChartFrame.tsx';
import { cellPainter } from './cellColors.ts';
import type { RenderSpec, ResultData } from './data.ts';
import {
  centerOf,
  type MarkListener,
  markOf,
  type Position,
  plannedSelection,
  positionOf,
  type RowSelection,
} from './mark.ts';
import { type Folding, PivotHead, PivotHeaderCell } from './PivotHead.tsx';
import { headersOf, isTotalLine, linesOf, type PivotAxis, type PivotGroup, pivot } from './pivot.ts';
import { moveCellFocus } from './pivotFocus.ts';
import { planChart } from './plan.ts';
import { pinned, usePinnedTotals } from './usePinnedTotals.ts';
import './pivot.css';

interface PivotTableProps {
  spec: RenderSpec;
  data: ResultData;
  isSelected?: RowSelection | undefined;
  onMark?: MarkListener | undefined;
}

/** Lays out an axis without the members of the groups that the user has collapsed. */
function useFolding(axis: PivotAxis): Folding {
  const [collapsed, setCollapsed] = useState<ReadonlySet<string>>(new Set());
  return useMemo(() => {
    const lines = linesOf(axis.root, collapsed);
    const toggle = (key: string) =>
      setCollapsed(
        new Set(collapsed.has(key) ? [...collapsed].filter((other) => other !== key) : [...collapsed, key]),
      );
    return { lines, headers: headersOf(axis, lines, collapsed), collapsed, toggle };
  }, [axis, collapsed]);
}

function rowClass(axis: PivotAxis, line: PivotGroup): string | undefined {
  if (!isTotalLine(axis, line)) return undefined;
  return line === axis.root ? 'total grand' : 'total';
}

/** A pivot table with nested headers and collapsible groups. Arrow keys move between selectable cells. */
export function PivotTable({ spec, data, isSelected, onMark }: PivotTableProps) {
  const plan = useMemo(() => planChart(spec, data), [spec, data]);
  const table = useMemo(() => pivot(plan.spec, plan.data), [plan]);
  const rows = useFolding(table.rows);
  const columns = useFolding(table.columns);
  const selection = isSelected && plannedSelection(plan, data.rows, isSelected);
  const title = spec.title ?? spec.name;
  const tokens = tokensOf(useTheme());
  const styleOf = useMemo(() => cellPainter(plan.spec, plan.data, tokens), [plan, tokens]);
  const region = useRef<HTMLElement>(null);
  usePinnedTotals(region);

  const select = (target: EventTarget, position: Position) => {
    const { row, measure } = (target as HTMLElement).closest('td')?.dataset ?? {};
    if (row === undefined) return;
    const mark = markOf(plan, Number(row), Number(measure), position);
    onMark?.(mark.row, mark);
  };
  const interaction = onMark && {
    role: 'grid',
    onClick: (event: React.MouseEvent) => select(event.target, positionOf(event)),
    onKeyDown: (event: React.KeyboardEvent) => {
      if (!(event.target instanceof HTMLTableCellElement)) return;
      if (event.key === 'Enter') select(event.target, centerOf(event.target));
      if (event.key === 'Enter' || moveCellFocus(event.target, event.key)) event.preventDefault();
    },
  };

  return (
    <ChartFrame plan={plan}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <section ref={region} className="scroll pivot" tabIndex={0} aria-label={`${title}: pivot table`}>
        <table aria-label={title} {...interaction}>
          <PivotHead table={table} data={plan.data} columns={columns} />
          <tbody>
            {rows.lines.map((line, i) => (
              <tr key={line.key} className={rowClass(table.rows, line)}>
                {rows.headers[i]?.map((header) => (
                  <PivotHeaderCell key={header.level} scope="row" header={header} folding={rows} />
                ))}
                {columns.lines.flatMap((column, j) => {
                  const row = table.rowAt(line, column);
                  const selected = row !== undefined && selection?.(plan.data.rows[row] ?? []);
                  const classes = `${isTotalLine(table.columns, column) ? 'total' : ''}${selected ? ' on' : ''}`;
                  return table.measures.map(({ at }, k) => (
                    <td
                      key={`${column.key} ${at}`}
                      className={classes || undefined}
                      style={styleOf(plan.data.rows[row ?? -1], at)}
                      {...(column === table.columns.root && table.columns.fields.length > 0 && pinned(k))}
                      data-row={row}
                      data-measure={at}
                      tabIndex={onMark && (i + j + k === 0 ? 0 : -1)}
                    >
                      {table.text(row, at)}
                    </td>
                  ));
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </ChartFrame>
  );
}
