import { useMemo } from 'react';
import type { NotebookSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { useCompiled } from '../builder/useChartRows.ts';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { chartSpecOf, queryContextOf } from './cellChart.ts';
import type { CellChart } from './notebook.ts';
import { ResultChart } from './ResultChart.tsx';
import type { CellResult } from './results.ts';

interface SummaryChartProps {
  name: string;
  chart: CellChart;
  /** The result of the chart's structured query. */
  result: CellResult;
  notebook: NotebookSpec;
}

/** Renders a chart that has a structured query, with the formats and notices that the compiler derives. */
export function SummaryChart({ name, chart, result, notebook }: SummaryChartProps) {
  const plain = useMemo(() => chartSpecOf(name, chart), [name, chart]);
  const calendar = useWarehouseCalendar().data?.calendar;
  const { compiled, spec } = useCompiled(plain, { ...queryContextOf(notebook), calendar });
  if (compiled.error) return <ErrorNote error={compiled.error} />;
  if (!compiled.data || compiled.isPlaceholderData) return <Loading />;
  const { truncated, rowsReturned } = result.status.stats;
  // A missing row would look like an empty cell of the pivot table.
  if (
    (chart.type === 'PivotTable' || chart.structuredQuery?.totals) &&
    (truncated || rowsReturned > result.rows.length)
  )
    return (
      <p className="note bad" role="alert">
        The pivot table has more than {exact(result.rows.length)} cells. Add a filter, use a coarser time
        grain, or limit a field to its top values.
      </p>
    );
  return <ResultChart spec={spec} result={result} notebook={notebook} />;
}
