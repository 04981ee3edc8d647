import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { loadCatalog } from '../../api/index.ts';
import type { FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { Redo2, Undo2 } from '../../ui/icons.ts';
import { FilterJoinFields } from '../filter-joins/FilterJoinFields.tsx';
import { ColumnsPanel } from './ColumnsPanel.tsx';
import { KindPicker } from './KindPicker.tsx';
import { isDrawn } from './kinds.ts';
import { OptionsPanel } from './OptionsPanel.tsx';
import { Details, Preview } from './Preview.tsx';
import { GroupingToggle, QueryPanel } from './QueryPanel.tsx';
import { SourcePanel } from './SourcePanel.tsx';
import type { Builder } from './useBuilder.ts';
import '../dashboards/dashboards.css';
import './builder.css';

interface ChartBuilderProps {
  builder: Builder;
  /** The filters of the chart's dashboard. */
  filters?: FilterSpec[];
  /** Replaces the controls that select a table or model. */
  source?: ReactNode;
  /** Further settings, which are shown once the chart has a query. */
  children?: ReactNode;
}

/** The chart builder: settings on the left; the chart type, a live preview, its rows and its SQL on the right. */
export function ChartBuilder({ builder, filters = [], source, children }: ChartBuilderProps) {
  const { chart, query, rows, hasQuery, change } = builder;
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog, enabled: builder.readsWarehouse });
  const columns = (rows.data?.columns ?? []).filter(isDrawn);
  const choosesChannels = builder.isSql || chart.type === 'Scatter' || chart.type === 'PointMap';
  return (
    <div className="builder">
      <div className="builder-side scroll">
        {source === undefined ? (
          <SourcePanel builder={builder} catalog={catalog.data} />
        ) : (
          <fieldset>
            <legend>Source</legend>
            {source}
            {builder.sourceError && <ErrorNote error={builder.sourceError} />}
            {query && <GroupingToggle builder={builder} query={query} />}
          </fieldset>
        )}
        {catalog.error && <ErrorNote error={catalog.error} />}
        {query && <QueryPanel builder={builder} query={query} />}
        {choosesChannels && <ColumnsPanel chart={chart} columns={columns} onChange={change} />}
        {hasQuery && builder.readsWarehouse && (
          <FilterJoinFields
            chart={chart}
            namespace={builder.context.namespace}
            cluster={builder.context.cluster}
            filters={filters}
            onChange={(filterJoins) => change({ filterJoins })}
          />
        )}
        {hasQuery && (
          <OptionsPanel
            chart={builder.spec}
            columns={columns}
            rows={rows.data?.rows}
            filters={filters}
            onChange={change}
          />
        )}
        {hasQuery && children}
      </div>
      <div className="builder-main">
        <KindPicker
          isAvailable={(kind) => hasQuery && builder.kinds.includes(kind)}
          kind={hasQuery ? builder.kind : undefined}
          onChoose={builder.chooseKind}
        />
        <Preview builder={builder} />
        {(query || builder.isSql) && <Details builder={builder} catalog={catalog.data} />}
      </div>
    </div>
  );
}

/** The undo and redo buttons of the builder's header, with their shortcuts. */
export function UndoButtons({ builder: { undo, redo } }: { builder: Builder }) {
  useHotkeys([
    { keys: 'ctrl+z', description: 'Undo', run: () => undo?.() },
    { keys: 'ctrl+y', description: 'Redo', run: () => redo?.() },
  ]);
  return (
    <>
      <button
        type="button"
        className="btn ghost icon"
        aria-label="Undo"
        title="Undo (Ctrl Z)"
        disabled={!undo}
        onClick={undo}
      >
        <Undo2 size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="btn ghost icon"
        aria-label="Redo"
        title="Redo (Ctrl Y)"
        disabled={!redo}
        onClick={redo}
      >
        <Redo2 size={16} aria-hidden="true" />
      </button>
    </>
  );
}
