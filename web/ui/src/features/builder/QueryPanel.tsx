import type { StructuredQuery } from '../../api/structured.ts';
import { clausesOf } from '../structured-query/alternatives.ts';
import { Checkbox, Select } from '../structured-query/controls.tsx';
import { FilterList } from '../structured-query/FilterList.tsx';
import { patched } from '../structured-query/patch.ts';
import { DimensionsPanel } from './DimensionsPanel.tsx';
import { groupedQuery, ungroupedQuery } from './defaults.ts';
import { MeasuresPanel } from './MeasuresPanel.tsx';
import { outputLabels, plainMeasures } from './outputs.ts';
import { SortPanel } from './SortPanel.tsx';
import type { Builder } from './useBuilder.ts';

interface QueryPanelProps {
  builder: Builder;
  query: StructuredQuery;
}

/** Edits a structured query. */
export function QueryPanel({ builder, query }: QueryPanelProps) {
  const { chart, source, context, setQuery } = builder;
  const labelOf = outputLabels(query, source.titles);
  const panel = { query, source, onChange: (next: StructuredQuery) => setQuery(next) };
  const valuesOf = (field: string) => {
    // A list of alternatives applies as a whole or not at all.
    const filters = clausesOf(chart.structuredQuery?.filters ?? [])
      .filter((clause) => clause.every((filter) => filter.field && filter.field !== field))
      .flat();
    return { ...context, query: { table: query.table, model: query.model, filters }, field };
  };
  return (
    <>
      {!query.ungrouped && <MeasuresPanel {...panel} />}
      {chart.type === 'PivotTable' ? (
        <>
          <DimensionsPanel {...panel} axis="Rows" />
          <DimensionsPanel {...panel} axis="Columns" />
        </>
      ) : (
        <DimensionsPanel {...panel} isRanking={chart.type === 'Bar' && chart.horizontal} />
      )}
      <Totals builder={builder} query={query} />
      <fieldset>
        <legend>Filters</legend>
        <FilterList
          key={query.table ?? query.model}
          filters={query.filters ?? []}
          fields={source.fields}
          titles={source.titles}
          calendar={builder.spec.calendar}
          measures={Object.fromEntries(plainMeasures(query).map((name) => [name, labelOf(name)]))}
          valuesOf={valuesOf}
          onChange={(filters) => setQuery({ ...query, filters })}
        />
      </fieldset>
      <SortPanel builder={builder} query={query} />
    </>
  );
}

/** Switches between aggregated and individual rows. */
export function GroupingToggle({ builder: { source, setQuery }, query }: QueryPanelProps) {
  return (
    <Checkbox
      checked={query.ungrouped ?? false}
      onChange={(on) => setQuery(on ? ungroupedQuery(query, source.fields) : groupedQuery(query, source))}
    >
      Individual rows, without grouping
    </Checkbox>
  );
}

function Totals({ builder, query }: QueryPanelProps) {
  const { type, structuredQuery: valid } = builder.chart;
  const isPivot = type === 'PivotTable';
  if (!isPivot && (type !== 'Table' || !query.dimensions?.length || !query.measures?.length)) return null;
  const choose = (choice: string) => {
    const totals = patched(query.totals ?? {}, { subtotals: choice !== 'totals' });
    if (isPivot) builder.setQuery({ ...query, totals }, { hidesTotals: choice === 'none' });
    else builder.setQuery(patched(query, { totals: choice === 'none' ? undefined : totals }));
  };
  return (
    <div className="slot">
      <span className="sm t2">Totals</span>
      <Select
        label="Totals"
        value={!valid?.totals ? 'none' : valid.totals.subtotals === false ? 'totals' : 'all'}
        options={{ all: 'Subtotals and totals', totals: 'Totals only', none: 'None' }}
        onChange={choose}
      />
    </div>
  );
}
