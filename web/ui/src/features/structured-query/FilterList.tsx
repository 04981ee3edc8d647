import { useRef, useState } from 'react';
import type { QueryFilter } from '../../api/structured.ts';
import { ChevronDown } from '../../ui/icons.ts';
import { AddButton, RemoveButton } from './controls.tsx';
import { FieldPicker } from './FieldPicker.tsx';
import { FilterEditor } from './FilterEditor.tsx';
import type { Field } from './fields.ts';
import { describeFilter, isComplete, newFilter } from './filters.ts';
import { replaced } from './patch.ts';
import type { ValueSource } from './ValuePicker.tsx';

const FILTERS_MAX = 50;

interface FilterListProps {
  filters: QueryFilter[];
  fields: Field[];
  /** The names of the measures that can be filtered. */
  measures?: string[];
  valuesOf: (field: string) => ValueSource | null;
  onChange: (filters: QueryFilter[]) => void;
}

/** Lists filters as sentences, and edits one of them at a time. */
export function FilterList({ filters, fields, measures = [], valuesOf, onChange }: FilterListProps) {
  const [open, setOpen] = useState<number | 'new' | null>(null);
  const box = useRef<HTMLDivElement>(null);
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
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the focused descendant.
    <div className="filter-list" ref={box} onKeyDown={closeOnEscape}>
      {filters.map((filter, i) => (
        <div key={i} className="filter-list">
          <div className="control-row">
            <button
              type="button"
              className={`filter-summary ${isComplete(filter) ? 'on' : ''}`}
              aria-expanded={open === i}
              onClick={() => setOpen(open === i ? null : i)}
            >
              <span className="grow">{describeFilter(filter)}</span>
              <ChevronDown size={14} aria-hidden="true" />
            </button>
            <RemoveButton
              noun={`filter ${i + 1}`}
              onClick={() => {
                onChange(replaced(filters, i, null));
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
      ))}
      {filters.length < FILTERS_MAX && (
        <AddButton onClick={() => setOpen(open === 'new' ? null : 'new')}>Add a filter</AddButton>
      )}
      {open === 'new' && (
        <FieldPicker
          fields={fields}
          measures={measures}
          onField={(field) => add(newFilter(field))}
          onMeasure={(measure) => add({ measure, operator: 'GreaterThan' })}
        />
      )}
    </div>
  );
}
