import { lazy, Suspense, useCallback, useMemo, useRef, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import type { Catalog, ChartSpec } from '../../api/types.ts';
import { LOADING_DELAY_MILLIS, useAfter } from '../../ui/Delayed.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { duration, exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Sql } from '../../ui/Sql.tsx';
import { ChartView } from '../charts/ChartView.tsx';
import type { SelectedMark } from '../charts/mark.ts';
import type { Selection } from '../dashboards/MarkDrill.tsx';
import type { EditorHandle } from '../editor/Editor.tsx';
import { DownloadMenu } from './DownloadMenu.tsx';
import { TITLE_MAX } from './outputs.ts';
import { PreviewDrill } from './PreviewDrill.tsx';
import { asSql } from './sqlChart.ts';
import type { Builder } from './useBuilder.ts';

const Editor = lazy(() => import('../editor/Editor.tsx').then((m) => ({ default: m.Editor })));
const ROWS: ChartSpec = { name: 'rows', title: 'Rows', type: 'Table', limit: 200 };

/** The live preview of the chart, with an editable title. */
export function Preview({ builder }: { builder: Builder }) {
  const { chart, change, rows } = builder;
  const busy = useAfter(rows.isFetching, LOADING_DELAY_MILLIS);
  return (
    <section className="card builder-preview" aria-label="Preview" aria-busy={rows.isFetching}>
      <div className="card-head">
        <input
          className="title-input grow"
          aria-label="Chart title"
          placeholder="Title"
          value={chart.title ?? ''}
          maxLength={TITLE_MAX}
          onChange={(event) => change({ title: event.target.value })}
        />
        {rows.data && builder.hasQuery && (
          <span className="sm mut tn">
            {exact(rows.data.rows.length)} {rows.data.rows.length === 1 ? 'row' : 'rows'} in{' '}
            {duration(rows.data.stats.totalMicros / 1000)}
          </span>
        )}
        {rows.data && builder.hasQuery && builder.isSettled && (
          <DownloadMenu spec={builder.spec} data={rows.data} context={builder.context} />
        )}
      </div>
      <div className="card-body">
        <ChartResult builder={builder} />
      </div>
      {busy && rows.data && (
        <div className="thin-bar" role="status" aria-label="Refreshing">
          <i />
        </div>
      )}
    </section>
  );
}

function ChartResult({ builder }: { builder: Builder }) {
  const { spec, rows, hasQuery, isSql, isSettled } = builder;
  // The previous rows stay while a query runs. Only the previous chart can draw them.
  const [shown, setShown] = useState(spec);
  if (isSettled && shown !== spec) setShown(spec);
  const [selection, setSelection] = useState<Selection>();
  const { data } = rows;
  const select = useCallback(
    (_row: number, mark: SelectedMark) => data && setSelection({ chart: shown, data, mark }),
    [shown, data],
  );
  if (!hasQuery)
    return <p className="note mut">{isSql ? 'Write a query below.' : 'Choose a table or model to begin.'}</p>;
  if (rows.error) return <ErrorNote error={rows.error} />;
  if (!data) return <Loading label="Running the query" />;
  if (data.rows.length === 0) return <p className="note mut">The query returned no rows.</p>;
  return (
    <>
      <ChartView spec={shown} data={data} onMark={select} />
      {selection && (
        <PreviewDrill builder={builder} selection={selection} onClose={() => setSelection(undefined)} />
      )}
    </>
  );
}

interface DetailsProps {
  builder: Builder;
  catalog: Catalog | undefined;
}

/** Shows the rows and the SQL of the chart side by side. The user can switch to editing the SQL. */
export function Details({ builder, catalog }: DetailsProps) {
  const { rows, compiled, isSql } = builder;
  const { structuredQuery, formats, titles, calendar } = builder.spec;
  const latest = useMemo(
    () => ({ ...ROWS, structuredQuery, formats, titles, calendar }),
    [structuredQuery, formats, titles, calendar],
  );
  const [table, setTable] = useState(latest);
  if (builder.isSettled && table !== latest) setTable(latest);
  const converted = compiled.isPlaceholderData ? null : asSql(builder.chart, compiled.data);
  return (
    <div className="builder-details">
      <section className="card" aria-label="Result rows">
        <div className="card-head">
          <h2>Rows</h2>
        </div>
        <div className="card-body">{rows.data && <ChartView spec={table} data={rows.data} />}</div>
      </section>
      <section className="card" aria-label="SQL">
        <div className="card-head">
          <h2 className="grow">SQL</h2>
          {!isSql && builder.readsWarehouse && (
            <button
              type="button"
              className="btn small"
              title="Replaces the controls by this SQL. Relative dates become fixed dates, and the SQL no longer follows the model."
              disabled={!converted}
              onClick={() => converted && builder.switchToSql(converted)}
            >
              Convert to SQL
            </button>
          )}
        </div>
        <div className="card-body">
          {isSql && <SqlEditor key={builder.jumps} builder={builder} catalog={catalog} />}
          {!isSql && compiled.data?.sql && <Sql text={compiled.data.sql} label="SQL of this chart" />}
        </div>
      </section>
    </div>
  );
}

function SqlEditor({ builder, catalog }: DetailsProps) {
  const handle = useRef<EditorHandle>(null);
  const { error } = builder.rows;
  const located = useMemo(
    () => (error instanceof WeirError && error.line !== null ? { ...error, message: error.message } : null),
    [error],
  );
  return (
    <Suspense fallback={<Loading label="Loading the editor" />}>
      <Editor
        initial={builder.chart.sql ?? ''}
        catalog={catalog}
        namespace={builder.context.namespace}
        cluster={builder.context.cluster}
        error={located}
        handle={handle}
        change={(sql) => builder.change({ sql })}
        run={() => void builder.rows.refetch()}
        cancel={() => {}}
      />
    </Suspense>
  );
}
