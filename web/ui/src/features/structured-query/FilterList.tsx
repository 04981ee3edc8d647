import { Fragment, useRef, useState } from 'react';
import type { QueryFilter } from '../../api/structured.ts';
import { ChevronDown } from '../../ui/icons.ts';
import type { Titles } from '../../ui/labels.ts';
import type { Calendar } from '../../ui/periods.ts';
import { canCombine, clausesOf, filtersOf, withConnective } from './alternatives.ts';
import { AddButton, RemoveButton } from './controls.tsx';
import { FieldPicker, pickablesOf } from './FieldPicker.tsx';
import { FilterEditor } from './FilterEditor.tsx';
import type { Field } from './fields.ts';
import { describeFilter, isComplete, newFilter } from './filters.ts';
import { replaced } from './patch.ts';
import { moveFocus, type ValueSource } from './ValuePicker.tsx';

const FILTERS_MAX = 50;

interface FilterListProps {
  filters: QueryFilter[];
  fields: Field[];
  titles?: Titles | undefined;
  calendar?: Calendar | undefined;
  /** The labels of the measures that can be filtered, by their names. */
  measures?: Record<string, string>;
  valuesOf: (field: string) => ValueSource | null;
  onChange: (filters: QueryFilter[]) => void;
}

/** Lists filters as sentences that are combined with AND or OR, and edits one of them at a time. */
export function FilterList({
  filters: given,
  fields,
  titles,
  calendar,
  measures = {},
  valuesOf,
  onChange,
}: FilterListProps) {
  const [open, setOpen] = useState<number | 'new' | null>(null);
  const box = useRef<HTMLDivElement>(null);
  const clauses = clausesOf(given);
  const filters = clauses.flat();
  const add = (filter: QueryFilter) => {
    onChange([...filters, filter]);
    setOpen(filters.length);
  };
  const closeOnEscape = (event: React.KeyboardEvent) => {
    if (event.key !== 'Escape' || open === null) return;
    event.preventDefault();
    box.current?.querySelector<HTMLElement>(open === 'new' ? '.add-button' : '[aria-expanded=true]')?.focus();
    setOpen(null);
  };
  const entries = [
    ...pickablesOf(
      fields,
      titles,
      filters.map(({ field }) => field),
    ).map((entry) => ({
      ...entry,
      filter: newFilter({ name: entry.name, type: entry.type ?? '' }),
    })),
    ...Object.entries(measures).map(([name, label]) => ({
      name,
      label,
      group: 'Measures',
      filter: { measure: name, operator: 'GreaterThan' } as const,
    })),
  ];
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the focused descendant.
    <div className="filter-list" ref={box} onKeyDown={closeOnEscape}>
      {filters.map((filter, i) => {
        const before = filters[i - 1];
        const isOr = filter.group !== undefined && filter.group === before?.group;
        const hasAlternatives = clauses.some((clause) => clause.length > 1 && clause.includes(filter));
        return (
          <Fragment key={i}>
            {before && (
              <div className={`filter-list ${isOr ? 'alternatives continued' : ''}`}>
                <select
                  className="field connective"
                  aria-label={`Combination of filters ${i} and ${i + 1}`}
                  value={isOr ? 'or' : 'and'}
                  onChange={(event) => onChange(withConnective(filters, i, event.target.value === 'or'))}
                >
                  <option>and</option>
                  <option disabled={!canCombine(before, filter)}>or</option>
                </select>
              </div>
            )}
            <div className={`filter-list ${hasAlternatives ? 'alternatives' : ''}`}>
              <div className="control-row">
                <button
                  type="button"
                  className={`filter-summary ${isComplete(filter) ? 'on' : ''}`}
                  aria-expanded={open === i}
                  onClick={() => setOpen(open === i ? null : i)}
                >
                  <span className="grow">
                    {describeFilter(filter, filter.measure ? measures : titles, calendar)}
                  </span>
                  <ChevronDown size={14} aria-hidden="true" />
                </button>
                <RemoveButton
                  noun={`filter ${i + 1}`}
                  onClick={() => {
                    onChange(filtersOf(clausesOf(replaced(filters, i, null))));
                    setOpen(null);
                  }}
                />
              </div>
              {open === i && (
                <FilterEditor
                  filter={filter}
                  field={fields.find((field) => field.name === filter.field)}
                  source={filter.field ? valuesOf(filter.field) : null}
                  onChange={(next) => onChange(replaced(filters, i, next))}
                />
              )}
            </div>
          </Fragment>
        );
      })}
      {filters.length < FILTERS_MAX && (
        <AddButton onClick={() => setOpen(open === 'new' ? null : 'new')}>Add a filter</AddButton>
      )}
      {open === 'new' && (
        // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the controls.
        <div className="inset pick-list" onKeyDown={moveFocus}>
          <FieldPicker entries={entries} onPick={({ filter }) => add(filter)} />
        </div>
      )}
    </div>
  );
}
