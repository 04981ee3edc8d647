import type { ReactNode } from 'react';
import type { DashboardSpec, FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChevronDown, Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { filterTitle, isSet } from '../filters/choice.ts';
import { choiceText } from '../filters/filterLabels.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { FieldPicker } from '../structured-query/FieldPicker.tsx';
import { moveFocus } from '../structured-query/ValuePicker.tsx';
import { FilterSettings, filterTypesOf } from './FilterSettings.tsx';
import { type FilterField, useFilterSources } from './filterSources.ts';
import { useCalendar } from './useChartRows.ts';
import './filters-editor.css';

/** The CRD's limit. */
const FILTERS_MAX = 30;

interface FiltersEditorProps {
  /** Additional controls at the end of the filter bar. */
  children?: ReactNode;
  spec: DashboardSpec;
  onChange: (spec: DashboardSpec) => void;
}

/** Adds, configures and removes the filters of a dashboard. */
export function FiltersEditor({ children, spec, onChange }: FiltersEditorProps) {
  const filters = spec.filters ?? [];
  const dates = { calendar: useCalendar(spec.calendar) };
  const add = (field: FilterField) => {
    const { title } = field;
    const name = uniqueName(
      nameFrom(title, 'filter'),
      filters.map((filter) => filter.name),
    );
    const filter: FilterSpec = { name, title, type: filterTypesOf(field)[0], targets: [field.target] };
    onChange({ ...spec, filters: [...filters, filter] });
  };
  return (
    <div className="filter-bar" role="toolbar" aria-label="Filters">
      {filters.map((filter) => (
        <Popover
          key={filter.name}
          title={`Filter ${filterTitle(filter)}`}
          width={340}
          buttonClass="chip"
          button={
            <>
              <span className="ell">{filterTitle(filter)}</span>
              {isSet(filter.default) && (
                <span className="ell chip-name">{choiceText(filter, filter.default, dates)}</span>
              )}
              <ChevronDown size={14} aria-hidden="true" />
            </>
          }
        >
          {() => <FilterSettings spec={spec} filter={filter} onChange={onChange} />}
        </Popover>
      ))}
      {filters.length < FILTERS_MAX && (
        <Popover
          title="Add a filter"
          width={300}
          buttonClass="chip dashed"
          button={
            <>
              <Plus size={14} aria-hidden="true" />
              Filter
            </>
          }
        >
          {(close) => (
            <FieldList
              spec={spec}
              onChoose={(field) => {
                add(field);
                close();
              }}
            />
          )}
        </Popover>
      )}
      {children}
    </div>
  );
}

function FieldList({ spec, onChoose }: { spec: DashboardSpec; onChoose: (field: FilterField) => void }) {
  const { fields, pending, error } = useFilterSources(spec);
  const entries = fields.flatMap((field) => (field.entry ? [{ ...field.entry, field }] : []));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the controls.
    <div className="field-list" onKeyDown={moveFocus}>
      <FieldPicker entries={entries} onPick={({ field }) => onChoose(field)} />
      {error && <ErrorNote error={error} />}
      {pending && <Loading lines={2} />}
      {!pending && fields.length === 0 && (
        <p className="note mut">
          Add a chart first: filters apply to the tables and models that charts read.
        </p>
      )}
    </div>
  );
}
