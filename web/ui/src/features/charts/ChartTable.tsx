import type { ChartSpec, FilterChoice } from '../../api/types.ts';
import { DataTable } from '../../ui/DataTable.tsx';
import { ChartFrame } from './ChartFrame.tsx';
import { columnAt, type ResultData, typeAt } from './data.ts';
import { planChart } from './plan.ts';
import { tableColumns } from './tableColumns.ts';
import { isChosen } from './values.ts';

/** The most rows that a table chart renders. Larger results belong in the console. */
const ROWS_MAX = 1000;

interface ChartTableProps {
  spec: ChartSpec;
  data: ResultData;
  selected?: FilterChoice | undefined;
  /** Whether to show every column of the result instead of only the columns that the chart lists. */
  all?: boolean;
  onMark?: ((row: number) => void) | undefined;
}

/** Renders a chart's rows as a table: always for the Table type, and on request for other types. */
export function ChartTable({ spec, data, selected, all, onMark }: ChartTableProps) {
  const table: ChartSpec = spec.type === 'Table' ? spec : { name: spec.name, type: 'Table' };
  const plan = planChart(table, data, { rowsMax: ROWS_MAX });
  const field = columnAt(data, spec.crossFilter?.field);
  return (
    <ChartFrame notices={plan.notices}>
      <DataTable
        label={spec.title ?? spec.name}
        columns={tableColumns(spec, data, all)}
        rows={plan.data.rows}
        isSelected={(row) =>
          field >= 0 && selected !== undefined && isChosen(row[field], typeAt(data, field), selected)
        }
        {...(onMark && { onRow: onMark })}
      />
    </ChartFrame>
  );
}
