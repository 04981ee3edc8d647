import { useRef } from 'react';
import { DataTable } from '../../ui/DataTable.tsx';
import { ChartFrame } from './ChartFrame.tsx';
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
import { withFormats } from './measures.ts';
import { planChart } from './plan.ts';
import { tableColumns } from './tableColumns.ts';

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
  const plan = planChart(all ? { name: spec.name, type: 'Table' } : spec, data, { rowsMax: ROWS_MAX });
  const position = useRef<Position>({ x: 0, y: 0 });
  const select = (row: number) => onMark?.(row, markOf({ ...plan, spec }, row, -1, position.current));
  return (
    <ChartFrame notices={plan.notices}>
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
          columns={tableColumns(withFormats(spec, plan.data), plan.data, all)}
          rows={plan.data.rows}
          {...(isSelected && { isSelected: plannedSelection(plan, data.rows, isSelected) })}
          {...(onMark && { onRow: select })}
        />
      </div>
    </ChartFrame>
  );
}
