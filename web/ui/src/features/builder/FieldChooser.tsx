import { useId, useLayoutEffect, useRef, useState } from 'react';
import { ChevronDown } from '../../ui/icons.ts';
import { fieldLabel, type Titles } from '../../ui/labels.ts';
import type { Position } from '../charts/mark.ts';
import { FloatingPanel } from '../dashboards/MarkMenu.tsx';
import { FieldPicker, pickablesOf } from '../structured-query/FieldPicker.tsx';
import type { Field } from '../structured-query/fields.ts';
import '../dashboards/drill.css';

interface FieldChooserProps {
  label: string;
  value: string;
  fields: Field[];
  titles: Titles | undefined;
  /** The title of the empty value, if it is a valid choice. */
  none?: string | undefined;
  onChange: (name: string) => void;
}

/** Selects a field from a searchable list. A field that no longer exists stays selected and is marked. */
export function FieldChooser({ label, value, fields, titles, none, onChange }: FieldChooserProps) {
  const [position, setPosition] = useState<Position | null>();
  const id = useId();
  const trigger = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (position === null) trigger.current?.focus();
  }, [position]);
  const field = fields.find(({ name }) => name === value);
  const isMissing = !field && fields.length > 0;
  const text = value
    ? `${fieldLabel(value, titles)}${isMissing ? ' (unavailable)' : ''}`
    : (none ?? 'Choose a column');
  return (
    <>
      <button
        ref={trigger}
        type="button"
        role="combobox"
        className="field field-chooser"
        aria-label={label}
        aria-haspopup="dialog"
        aria-expanded={!!position}
        aria-controls={position ? id : undefined}
        title={field?.description ? `${text}: ${field.description}` : text}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setPosition({ x: left, y: bottom + 4 });
        }}
      >
        <span className="ell grow">{text}</span>
        <ChevronDown size={14} aria-hidden="true" />
      </button>
      {position && (
        <FloatingPanel
          label={`Fields for ${label.toLowerCase()}`}
          position={position}
          onClose={() => setPosition(null)}
        >
          <div id={id} className="field-list">
            <FieldPicker
              entries={[
                ...(none ? [{ name: '', group: 'Rows', label: none }] : []),
                ...pickablesOf(fields, titles, [value]),
              ]}
              selected={value}
              onPick={({ name }) => {
                setPosition(null);
                if (name !== value) onChange(name);
              }}
            />
          </div>
        </FloatingPanel>
      )}
    </>
  );
}
