import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { exactNumber } from '../../api/exactJson.ts';
import { countRows } from '../../api/run.ts';
import type { NotebookSpec } from '../../api/types.ts';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { ChartView } from '../charts/ChartView.tsx';
import type { RenderSpec } from '../charts/data.ts';
import { useSession } from '../session/session.ts';
import type { CellResult } from './results.ts';

interface ResultChartProps {
  spec: RenderSpec;
  result: CellResult;
  notebook: NotebookSpec | null | undefined;
}

/** The values of `$1`, `$2`, … in the query that ran. */
const parametersOf = ({ values }: CellResult, notebook: NotebookSpec) =>
  Object.entries(values).map(([name, text]) => {
    const type = notebook.parameters?.find((parameter) => parameter.name === name)?.type;
    if (text === null) return null;
    if (type === 'Boolean') return text === 'true';
    return type === 'Number' ? (exactNumber(text.trim()) ?? text) : text;
  });

/** Renders a cell's result as a chart or table. For a large query, the result holds only the first rows. */
export function ResultChart({ spec, result, notebook }: ResultChartProps) {
  const { status } = result;
  // Check whether the current user ran this query. Another user's SQL may return different rows for this
  // user, and must not be rerun automatically with this user's privileges.
  const own = useSession().data?.principal === status.principal;
  const timeZone = useWarehouseCalendar().data?.calendar.timeZone;
  const counted = useQuery({
    queryKey: ['notebook-row-count', status.id],
    queryFn: ({ signal }) =>
      notebook
        ? countRows(
            {
              sql: status.sql,
              parameters: parametersOf(result, notebook),
              namespace: notebook.namespace ?? null,
              cluster: notebook.computeClusterRef?.name ?? null,
              asOf: new Date(status.submittedEpochMillis).toISOString(),
              timeZone,
            },
            signal,
          )
        : null,
    enabled: status.stats.truncated && own && timeZone !== undefined && Boolean(notebook),
    staleTime: Infinity,
  }).data;
  const data = useMemo(() => {
    const { truncated, rowsReturned } = result.status.stats;
    return {
      columns: result.columns,
      rows: result.rows,
      truncated: truncated || rowsReturned > result.rows.length,
      totalRows: truncated ? (counted ?? null) : rowsReturned,
    };
  }, [result, counted]);
  const zoned = useMemo(
    (): RenderSpec =>
      spec.calendar || !timeZone || timeZone === 'UTC' ? spec : { ...spec, calendar: { timeZone } },
    [spec, timeZone],
  );
  return <ChartView spec={zoned} data={data} />;
}
