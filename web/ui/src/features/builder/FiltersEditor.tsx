import type { ReactNode } from 'react';
import type { DashboardSpec, FilterSpec } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import { ChevronDown, Plus } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { removeFilter, sqlOfChart } from '../dashboard-model/spec.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import type { KnownField, TableChoice } from './defaults.ts';
import { useFields } from './useBuilder.ts';

interface FiltersEditorProps {
  /** Additional controls at the end of the filter bar. */
  children?: ReactNode;
  spec: DashboardSpec;
  onChange: (spec: DashboardSpec) => void;
}

const typeFor = (field: KnownField): FilterSpec['type'] => {
  const kind = typeKind(field.type);
  return kind === 'time' ? 'DateRange' : kind === 'number' && !field.key ? 'Range' : 'Values';
};

/** Returns the tables that the charts mention. A filter on any other table would have no effect. */
function tablesInUse(spec: DashboardSpec, tables: TableChoice[]): TableChoice[] {
  const text = spec.charts.map((chart) => sqlOfChart(spec, chart).toLowerCase()).join('\n');
  const identifiers = new Set(text.split(/[^\p{L}\p{N}_]+/u));
  return tables.filter(
    (table) => identifiers.has(table.name.toLowerCase()) || text.includes(`"${table.name.toLowerCase()}"`),
  );
}

/** Adds, renames and removes the filters of a dashboard. */
export function FiltersEditor({ children, spec, onChange }: FiltersEditorProps) {
  const { tables } = useFields(undefined);
  const filters = spec.filters ?? [];
  const add = (table: TableChoice, field: KnownField) => {
    const name = uniqueName(
      nameFrom(field.name, 'filter'),
      filters.map((filter) => filter.name),
    );
    const title = field.name.charAt(0).toUpperCase() + field.name.slice(1).replaceAll('_', ' ');
    const target = {
      table: table.namespace === 'default' ? table.name : `${table.namespace}.${table.name}`,
      column: field.name,
    };
    const filter: FilterSpec = { name, title, type: typeFor(field), targets: [target] };
    // By default, a click on a chart sets the new filter if the chart has the filter's column on its x axis.
    const charts = spec.charts.map((chart) =>
      !chart.crossFilter && filter.type === 'Values' && chart.encoding?.x === field.name
        ? { ...chart, crossFilter: { filter: name, field: field.name } }
        : chart,
    );
    onChange({ ...spec, charts, filters: [...filters, filter] });
  };
  return (
    <div className="filter-bar" role="toolbar" aria-label="Filters">
      {filters.map((filter) => (
        <Popover
          key={filter.name}
          title={`Filter ${filter.title ?? filter.name}`}
          width={280}
          buttonClass="chip"
          button={
            <>
              <span className="ell">{filter.title ?? filter.name}</span>
              <ChevronDown size={14} aria-hidden="true" />
            </>
          }
        >
          {(close) => (
            <div className="save-form">
              <label>
                <span className="sm t2">Title</span>
                <input
                  className="field"
                  value={filter.title ?? ''}
                  maxLength={200}
                  onChange={(event) =>
                    onChange({
                      ...spec,
                      filters: filters.map((f) => (f === filter ? { ...f, title: event.target.value } : f)),
                    })
                  }
                />
              </label>
              <p className="sm mut">
                {filter.targets.map((target) => `${target.table}.${target.column}`).join(', ')}
              </p>
              <button
                type="button"
                className="btn danger"
                onClick={() => {
                  close();
                  onChange(removeFilter(spec, filter.name));
                }}
              >
                Remove filter
              </button>
            </div>
          )}
        </Popover>
      ))}
      <Popover
        title="Add a filter"
        width={280}
        buttonClass="chip dashed"
        button={
          <>
            <Plus size={14} aria-hidden="true" />
            Filter
          </>
        }
      >
        {(close) => (
          <div className="filter-choices scroll">
            {tablesInUse(spec, tables).map((table) => (
              <section key={table.table} aria-label={table.name}>
                <h3>{table.name}</h3>
                {table.fields.map((field) => (
                  <button
                    key={field.name}
                    type="button"
                    onClick={() => {
                      add(table, field);
                      close();
                    }}
                  >
                    <span className="grow ell">{field.name}</span>
                    <span className="mut">{field.type.toLowerCase()}</span>
                  </button>
                ))}
              </section>
            ))}
            {tablesInUse(spec, tables).length === 0 && (
              <p className="note mut">Add a chart first: filters apply to the tables that charts read.</p>
            )}
          </div>
        )}
      </Popover>
      {children}
    </div>
  );
}
