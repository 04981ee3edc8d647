import { useEffect, useRef, useState } from 'react';
import { groupOf } from './controls.tsx';
import type { Field } from './fields.ts';
import { moveFocus } from './ValuePicker.tsx';

interface FieldPickerProps {
  fields: Field[];
  measures: string[];
  onField: (field: Field) => void;
  onMeasure: (name: string) => void;
}

/** A searchable list of the fields and measures that can be filtered. Enter picks the first match. */
export function FieldPicker({ fields, measures, onField, onMeasure }: FieldPickerProps) {
  const [text, setText] = useState('');
  const search = useRef<HTMLInputElement>(null);
  useEffect(() => search.current?.focus(), []);
  const entries = [
    ...fields.map((field) => ({ ...field, group: groupOf(field), pick: () => onField(field) })),
    ...measures.map((name) => ({ name, type: '', group: 'Measures', pick: () => onMeasure(name) })),
  ].filter(({ name }) => name.toLowerCase().includes(text.trim().toLowerCase()));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the controls.
    <div className="inset pick-list" onKeyDown={moveFocus}>
      <input
        ref={search}
        className="field"
        placeholder="Search fields"
        aria-label="Search fields"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => event.key === 'Enter' && entries[0]?.pick()}
      />
      <div className="picks scroll">
        {[...new Set(entries.map((entry) => entry.group))].map((group) => (
          <section key={group} aria-label={group}>
            <p className="xs mut">{group}</p>
            {entries
              .filter((entry) => entry.group === group)
              .map(({ name, type, pick }) => (
                <button key={name} type="button" aria-label={name} onClick={pick}>
                  <span className="ell grow">{name}</span>
                  <span className="mut">{type.toLowerCase()}</span>
                </button>
              ))}
          </section>
        ))}
        {entries.length === 0 && <p className="note mut">No field contains “{text}”.</p>}
      </div>
    </div>
  );
}
