import { type ReactNode, useState } from 'react';
import type { DashboardSpec, FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChevronDown, Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { filterTitle, isSet } from '../filters/choice.ts';
import { choiceText } from '../filters/filterLabels.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { FilterSettings, filterTypesOf } from './FilterSettings.tsx';
import { type FilterField, useFilterSources } from './filterSources.ts';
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
  const add = (field: FilterField) => {
    const { column } = field.target;
    const name = uniqueName(
      nameFrom(column, 'filter'),
      filters.map((filter) => filter.name),
    );
    const title = column.charAt(0).toUpperCase() + column.slice(1).replace(/[_.]/g, ' ');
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
                <span className="ell chip-name">{choiceText(filter, filter.default)}</span>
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
  const { sources, pending, error } = useFilterSources(spec);
  const [text, setText] = useState('');
  const matches = ({ target }: FilterField) =>
    target.column.toLowerCase().includes(text.trim().toLowerCase());
  return (
    <div className="filter-fields">
      <input
        className="field"
        placeholder="Find a field"
        aria-label="Find a field"
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      {error && <ErrorNote error={error} />}
      <div className="filter-choices scroll">
        {sources
          .filter(({ fields }) => fields.some(matches))
          .map(({ title, fields }) => (
            <section key={title} aria-label={title}>
              <h3>{title}</h3>
              {fields.filter(matches).map((field) => (
                <button key={field.target.column} type="button" onClick={() => onChoose(field)}>
                  <span className="grow ell">{field.target.column}</span>
                  <span className="mut">{field.type.toLowerCase()}</span>
                </button>
              ))}
            </section>
          ))}
        {pending && <Loading lines={2} />}
        {!pending && sources.length === 0 && (
          <p className="note mut">
            Add a chart first: filters apply to the tables and models that charts read.
          </p>
        )}
      </div>
    </div>
  );
}
