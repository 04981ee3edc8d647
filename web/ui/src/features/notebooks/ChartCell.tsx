import { useContext, useMemo } from 'react';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { describeFilters } from '../charts/describeFilters.ts';
import { BoundNotebook } from './boundNotebook.ts';
import { CellTools, CommentButton, RunButton } from './CellControls.tsx';
import { chartSpecOf } from './cellChart.ts';
import type { CellProps } from './cellProps.ts';
import { cellTitle, hasResult } from './notebook.ts';
import { ResultActions } from './ResultActions.tsx';
import { ResultChart } from './ResultChart.tsx';
import { RunState, StaleTag } from './RunState.tsx';
import { SummaryChart } from './SummaryChart.tsx';
import { hasOtherCalendar, hasQueryOf } from './staleness.ts';
import { useOutcome } from './useOutcome.ts';

/** A chart of a query cell's rows as they are, or of its own result if it has a structured query. */
export function ChartCell(props: CellProps) {
  const { slug, cell, stale, actions } = props;
  const bound = useContext(BoundNotebook);
  const { name, chart } = cell;
  const calendar = useWarehouseCalendar().data?.calendar;
  const summarizes = hasResult(cell);
  const source = summarizes ? name : (chart?.query ?? '');
  const { query, error } = useOutcome(props, source);
  const spec = useMemo(() => chart && chartSpecOf(name, chart), [name, chart]);
  if (!chart || !spec || !bound) return null;
  // The rows of another structured query or calendar would get the labels of this one.
  const matches = (recorded: string) => hasQueryOf(recorded, cell) && !hasOtherCalendar(recorded, calendar);
  const result = query.data && (!summarizes || matches(query.data.sql)) ? query.data : undefined;
  return (
    <>
      <div className="card-head">
        <h2>{cellTitle(cell)}</h2>
        <span className="sub">
          {[`Chart of ${chart.query}`, ...describeFilters({ ...spec, calendar }, {})].join(' · ')}
        </span>
        <span className="grow" />
        {summarizes ? <RunState {...props} /> : stale && !query.isFetching && <StaleTag reason={stale} />}
        <RunButton name={name} busy={query.isFetching} actions={actions} />
        {result && <ResultActions slug={slug} spec={bound} cell={cell} />}
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      {summarizes && <Warnings warnings={result?.status.warnings} />}
      <div className={result ? 'cell-chart' : ''}>
        {result && summarizes && <SummaryChart name={name} chart={chart} result={result} notebook={bound} />}
        {result && !summarizes && <ResultChart spec={spec} result={result} notebook={bound} />}
        {!result && (
          <p className="note mut">
            {query.isFetching
              ? `Running ${source}.`
              : `Run ${summarizes ? 'this cell' : source} to see the chart.`}
          </p>
        )}
      </div>
      {error && <ErrorNote error={error} />}
    </>
  );
}
