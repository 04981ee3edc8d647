import { useMemo, useRef } from 'react';
import { DataTable } from '../../ui/DataTable.tsx';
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
import { planChart } from './plan.ts';
import { asTable, tableColumns } from './tableColumns.ts';

/** The most rows that a table chart renders. Larger results belong in the console. */
const ROWS_MAX = 1000;

interface ChartTableProps {
  spec: RenderSpec;
  data: ResultData;
  isSelected?: RowSelection | undefined;
  onMark?: MarkListener | undefined;
}

/** Renders a chart's rows as a table: always for the Table type, and with all columns for other types. */
export function ChartTable({ spec, data, isSelected, onMark }: ChartTableProps) {
  const all = spec.type !== 'Table';
  const plan = useMemo(
    () => planChart(all ? asTable(spec) : spec, data, { rowsMax: ROWS_MAX }),
    [all, spec, data],
  );
  const columns = useMemo(() => tableColumns(plan.spec, plan.data, all), [plan, all]);
  const tokens = tokensOf(useTheme());
  const styleOf = useMemo(() => cellPainter(plan.spec, plan.data, tokens), [plan, tokens]);
  const position = useRef<Position>({ x: 0, y: 0 });
  const select = (row: number) => onMark?.(row, markOf({ ...plan, spec }, row, -1, position.current));
  return (
    <ChartFrame plan={plan}>
      <div
        onClickCapture={(event) => {
          position.current = positionOf(event);
        }}
        onKeyDownCapture={(event) => {
          position.current = centerOf(event.target as Element);
        }}
      >
        <DataTable
          label={spec.title ?? spec.name}
          columns={columns}
          styleOf={styleOf}
          rows={plan.data.rows}
          {...(isSelected && { isSelected: plannedSelection(plan, data.rows, isSelected) })}
          {...(onMark && { onRow: select })}
        />
      </div>
    </ChartFrame>
  );
}
