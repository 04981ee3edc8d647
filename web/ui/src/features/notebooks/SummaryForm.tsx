import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useId, useRef } from 'react';
import { loadCellStatement } from '../../api/notebooks.ts';
import type { NotebookSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { ChartBuilder, UndoButtons } from '../builder/ChartBuilder.tsx';
import { draftOf } from '../builder/draft.ts';
import { useBuilder } from '../builder/useBuilder.ts';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { aliasOf, cellChartOf, chartSpecOf, queryContextOf } from './cellChart.ts';
import type { CellChart } from './notebook.ts';
import { withCellsFor } from './results.ts';

/** The properties of both forms of the chart dialog. */
export interface ChartFormProps {
  slug: string;
  spec: NotebookSpec;
  /** The chart to start with. Without a structured query, the builder suggests one. */
  chart: CellChart;
  /** The control that selects the query cell. */
  source: ReactNode;
  /** Renders the dialog's buttons; `chart` is null while there is nothing to apply. */
  footer: (chart: CellChart | null, tools?: ReactNode) => ReactNode;
}

/** The chart builder on all rows of a query cell, with the current parameter values. */
export function SummaryForm(props: ChartFormProps) {
  const { slug, spec, chart, source, footer } = props;
  const statement = useQuery({
    queryKey: ['cell-statement', useId()],
    queryFn: () => loadCellStatement(slug, chart.query, withCellsFor(slug, spec, chart.query)),
    staleTime: Infinity,
    gcTime: 0,
  });
  if (statement.data) return <Builder {...props} sourceSql={statement.data.sql} />;
  return (
    <>
      <div className="builder">
        <div className="builder-side">
          <fieldset>
            <legend>Source</legend>
            {source}
          </fieldset>
        </div>
        <div className="chart-preview">
          {statement.error ? (
            <ErrorNote error={statement.error} />
          ) : (
            <Loading label={`Reading ${chart.query}`} />
          )}
        </div>
      </div>
      {footer(null)}
    </>
  );
}

function Builder({ spec, chart, source, footer, sourceSql }: ChartFormProps & { sourceSql: string }) {
  const calendar = useWarehouseCalendar().data?.calendar;
  const isNew = !chart.structuredQuery;
  const builder = useBuilder(
    () =>
      draftOf(
        isNew ? { name: 'chart', type: 'Table', title: chart.title } : chartSpecOf('chart', chart),
        isNew,
      ),
    { ...queryContextOf(spec, sourceSql), calendar },
  );
  const start = useRef(() => isNew && builder.chooseSource({ table: aliasOf(chart.query) }));
  useEffect(() => void start.current(), []);
  const edited = builder.hasQuery ? cellChartOf(builder.chart, chart.query) : null;
  return (
    <>
      <ChartBuilder builder={builder} source={source} />
      {footer(edited, <UndoButtons builder={builder} />)}
    </>
  );
}
