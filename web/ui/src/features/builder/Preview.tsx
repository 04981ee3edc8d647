import { lazy, Suspense, useRef, useState } from 'react';
import { WeirError } from '../../api/client.ts';
import type { Catalog, ChartSpec } from '../../api/types.ts';
import { LOADING_DELAY_MILLIS, useAfter } from '../../ui/Delayed.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { duration, exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Sql } from '../../ui/Sql.tsx';
import { Tabs } from '../../ui/Tabs.tsx';
import { ChartView } from '../charts/ChartView.tsx';
import type { EditorHandle } from '../editor/Editor.tsx';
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
          maxLength={200}
          onChange={(event) => change({ title: event.target.value })}
        />
        {rows.data && (
          <span className="sm mut tn">
            {exact(rows.data.rows.length)} {rows.data.rows.length === 1 ? 'row' : 'rows'} in{' '}
            {duration(rows.data.status.stats.totalMicros / 1000)}
          </span>
        )}
      </div>
      <div className="card-body">
        <ChartResult chart={chart} rows={rows} />
      </div>
      {busy && rows.data && (
        <div className="thin-bar" role="status" aria-label="Refreshing">
          <i />
        </div>
      )}
    </section>
  );
}

function ChartResult({ chart, rows }: { chart: ChartSpec; rows: Builder['rows'] }) {
  if (rows.error) return <ErrorNote error={rows.error} />;
  if (!rows.data) {
    return chart.sql ? (
      <Loading label="Running the query" />
    ) : (
      <p className="note mut">Choose a table to begin.</p>
    );
  }
  if (rows.data.rows.length === 0) return <p className="note mut">The query returned no rows.</p>;
  return <ChartView spec={{ ...chart, name: chart.name || 'chart' }} data={rows.data} />;
}

type DetailsTab = 'rows' | 'sql';

interface DetailsProps {
  builder: Builder;
  catalog: Catalog | undefined;
}

/** Shows the rows and the SQL of the chart. The user can switch to editing the SQL. */
export function Details({ builder, catalog }: DetailsProps) {
  const [tab, setTab] = useState<DetailsTab>(builder.byHand ? 'sql' : 'rows');
  const { rows } = builder;
  return (
    <section className="card builder-details" aria-label="Rows and SQL">
      <Tabs
        label="Chart data"
        panel="behind"
        selected={tab}
        onSelect={setTab}
        tabs={[
          { name: 'rows', title: 'Rows' },
          { name: 'sql', title: 'SQL' },
        ]}
      />
      <div id="behind" role="tabpanel" aria-label={tab} className="card-body">
        {tab === 'sql' ? (
          <Statement builder={builder} catalog={catalog} />
        ) : (
          rows.data && <ChartView spec={ROWS} data={rows.data} />
        )}
      </div>
    </section>
  );
}

function Statement({ builder, catalog }: DetailsProps) {
  const handle = useRef<EditorHandle>(null);
  const sql = builder.chart.sql ?? '';
  if (!builder.byHand) {
    return (
      <div className="statement scroll">
        <button type="button" className="btn small" onClick={() => builder.writeSql(sql)}>
          Edit SQL
        </button>
        <Sql text={sql} label="SQL of this chart" />
      </div>
    );
  }
  const { error } = builder.rows;
  const locatedError =
    error instanceof WeirError && error.line !== null ? { ...error, message: error.message } : null;
  return (
    <Suspense fallback={<Loading label="Loading the editor" />}>
      <Editor
        initial={sql}
        catalog={catalog}
        error={locatedError}
        handle={handle}
        change={builder.writeSql}
        run={() => void builder.rows.refetch()}
        cancel={() => {}}
      />
    </Suspense>
  );
}
