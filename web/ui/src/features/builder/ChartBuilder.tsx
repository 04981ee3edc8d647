import { useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import type { FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ColumnsPanel } from './ColumnsPanel.tsx';
import { defaultSql, type TableChoice } from './defaults.ts';
import { KindPicker } from './KindPicker.tsx';
import { OptionsPanel } from './OptionsPanel.tsx';
import { Details, Preview } from './Preview.tsx';
import { QueryPanel } from './QueryPanel.tsx';
import type { Builder } from './useBuilder.ts';
import '../dashboards/dashboards.css';
import './builder.css';

/** The chart builder: settings on the left, a live preview on the right. */
export function ChartBuilder({ builder, filters }: { builder: Builder; filters: FilterSpec[] }) {
  const { chart, question: query, rows } = builder;
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  return (
    <div className="builder">
      <div className="builder-side scroll">
        <TableSelect builder={builder} tables={builder.tables} />
        {builder.error && <ErrorNote error={builder.error} />}
        {chart.sql && (
          <KindPicker isAvailable={builder.isAvailable} kind={builder.kind} onChoose={builder.choose} />
        )}
        {query && <QueryPanel query={query} fields={builder.fields} onChange={builder.ask} />}
        {builder.byHand && (
          <ColumnsPanel chart={chart} columns={rows.data?.columns ?? []} onChange={builder.change} />
        )}
        {chart.sql && (
          <OptionsPanel
            chart={chart}
            columns={rows.data?.columns ?? []}
            filters={filters}
            onChange={builder.change}
          />
        )}
      </div>
      <div className="builder-main">
        <Preview builder={builder} />
        {chart.sql && <Details builder={builder} catalog={catalog.data} />}
      </div>
    </div>
  );
}

const CUSTOM_SQL = ' ';

function TableSelect({ builder, tables }: { builder: Builder; tables: TableChoice[] }) {
  const { question: query, byHand } = builder;
  const namespaces = [...new Set(tables.map((table) => table.namespace))];
  return (
    <fieldset>
      <legend>Source</legend>
      <select
        className="field"
        aria-label="Table"
        value={byHand ? CUSTOM_SQL : (query?.table ?? '')}
        onChange={(event) => {
          if (event.target.value === CUSTOM_SQL)
            builder.writeSql(builder.chart.sql || defaultSql(tables[0]?.table ?? ''));
          else void builder.chooseTable(event.target.value);
        }}
      >
        <option value="" disabled>
          Choose a table
        </option>
        {namespaces.map((namespace) => (
          <optgroup key={namespace} label={namespace}>
            {tables
              .filter((table) => table.namespace === namespace)
              .map((table) => (
                <option key={table.table} value={table.table}>
                  {table.name}
                </option>
              ))}
          </optgroup>
        ))}
        <option value={CUSTOM_SQL}>Custom SQL</option>
      </select>
    </fieldset>
  );
}
