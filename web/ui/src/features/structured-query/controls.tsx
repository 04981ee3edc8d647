import { type InputHTMLAttributes, type ReactNode, useEffect, useRef, useState } from 'react';
import { focusAfterRender } from '../../ui/focus.ts';
import { Plus, X } from '../../ui/icons.ts';
import type { Field } from './fields.ts';
import type { CatalogRelation } from './tables.ts';
import './structured-query.css';

interface SelectProps<Value extends string> {
  label: string;
  value: Value;
  /** The title of each value. */
  options: Partial<Record<Value, string>>;
  onChange: (value: Value) => void;
}

export function Select<Value extends string>({ label, value, options, onChange }: SelectProps<Value>) {
  return (
    <select
      className="field"
      aria-label={label}
      value={value}
      onChange={(e) => onChange(e.target.value as Value)}
    >
      {!(value in options) && <option value={value}>{value}</option>}
      {Object.entries<string | undefined>(options).map(([option, title]) => (
        <option key={option} value={option}>
          {title}
        </option>
      ))}
    </select>
  );
}

/** The heading of a field in lists: its table's join, or the kind of column. */
export function groupOf(field: Field): string {
  if (field.calculated) return 'Calculated columns';
  return field.name.includes('.') && field.joined ? `Joined: ${field.name.split('.')[0]}` : 'Columns';
}

export function FieldOptions({ fields }: { fields: Field[] }) {
  return [...new Set(fields.map(groupOf))].map((group) => (
    <optgroup key={group} label={group}>
      {fields
        .filter((field) => groupOf(field) === group)
        .map(({ name }) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
    </optgroup>
  ));
}

interface FieldSelectProps {
  label: string;
  value: string;
  fields: Field[];
  /** The title of the empty value, if it is a valid choice. */
  none?: string | undefined;
  onChange: (name: string) => void;
}

/** Selects a field. A field that no longer exists stays selected and is marked. */
export function FieldSelect({ label, value, fields, none, onChange }: FieldSelectProps) {
  const isListed = fields.some((field) => field.name === value);
  return (
    <select className="field" aria-label={label} value={value} onChange={(e) => onChange(e.target.value)}>
      {(none || value === '') && (
        <option value="" disabled={!none}>
          {none ?? 'Choose a column'}
        </option>
      )}
      {value !== '' && !isListed && (
        <option value={value}>{fields.length > 0 ? `${value} (unavailable)` : value}</option>
      )}
      <FieldOptions fields={fields} />
    </select>
  );
}

export function TableOptions({ relations }: { relations: CatalogRelation[] }) {
  return [...new Set(relations.map((relation) => relation.namespace))].map((namespace) => (
    <optgroup key={namespace} label={namespace}>
      {relations
        .filter((relation) => relation.namespace === namespace)
        .map(({ path, name }) => (
          <option key={path} value={path}>
            {name}
          </option>
        ))}
    </optgroup>
  ));
}

const TYPING_MILLIS = 400;

interface DeferredInputProps extends Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange'> {
  label: string;
  value: string;
  /** Whether a pause in typing commits the text, besides Enter and leaving the input. */
  live?: boolean;
  onCommit: (text: string) => void;
}

/** An input that reports its text once the user has finished typing, so that each key does not run a query. */
export function DeferredInput({ label, value, live = true, onCommit, ...attributes }: DeferredInputProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const report = useRef(() => {});
  report.current = () => typed !== null && typed !== value && onCommit(typed);
  useEffect(() => {
    if (typed === null || !live) return;
    const timer = setTimeout(() => report.current(), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed, live]);
  const finish = () => {
    report.current();
    setTyped(null);
  };
  return (
    <input
      className="field"
      aria-label={label}
      {...attributes}
      value={typed ?? value}
      onChange={(event) => setTyped(event.target.value)}
      onBlur={finish}
      onKeyDown={(event) => event.key === 'Enter' && finish()}
    />
  );
}

interface CountInputProps {
  label: string;
  value: number | undefined;
  max: number;
  placeholder?: string;
  /** Receives undefined for an empty input. */
  onCommit: (count: number | undefined) => void;
}

/** An input for an integer from 1 to `max`. */
export const CountInput = ({ value, max, onCommit, ...attributes }: CountInputProps) => (
  <DeferredInput
    {...attributes}
    className="field count"
    type="number"
    min={1}
    max={max}
    value={String(value ?? '')}
    onCommit={(text) => onCommit(text ? Math.min(max, Math.max(1, Math.floor(Number(text)))) : undefined)}
  />
);

interface CheckboxProps {
  checked: boolean;
  onChange: (checked: boolean) => void;
  children: ReactNode;
}

export const Checkbox = ({ checked, onChange, children }: CheckboxProps) => (
  <label className="control-row sm">
    <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
    {children}
  </label>
);

export const RemoveButton = ({ noun, onClick }: { noun: string; onClick: () => void }) => (
  <button
    type="button"
    className="btn ghost small icon"
    aria-label={`Remove ${noun}`}
    title="Remove"
    onClick={(event) => {
      // The button disappears: keep the keyboard focus in its section.
      const section = event.currentTarget.closest('fieldset');
      onClick();
      focusAfterRender(() => [...(section?.querySelectorAll<HTMLElement>('.add-button') ?? [])].at(-1));
    }}
  >
    <X size={14} aria-hidden="true" />
  </button>
);

export const AddButton = ({ onClick, children }: { onClick: () => void; children: ReactNode }) => (
  <button type="button" className="btn ghost small add-button" onClick={onClick}>
    <Plus size={14} aria-hidden="true" />
    {children}
  </button>
);
