import { useId, useLayoutEffect, useRef, useState } from 'react';
import { fieldLabel, humanize, type Titles } from '../../ui/labels.ts';
import type { Field } from './fields.ts';
import './structured-query.css';

/** An entry of a field picker. */
export interface Pickable {
  name: string;
  group: string;
  /** The label that identifies the entry without its group. */
  label: string;
  /** The label below the header of its group. */
  short?: string;
  type?: string;
  description?: string | null | undefined;
}

/** Returns the entries of fields, grouped by join. A hidden field is listed only if it is in `used`. */
export function pickablesOf(
  fields: Field[],
  titles: Titles = {},
  used: (string | undefined)[] = [],
): Pickable[] {
  return fields
    .filter(({ name, hidden }) => !hidden || used.includes(name))
    .map(({ name, type, description, joined, calculated }) => {
      const dot = joined && !calculated ? name.indexOf('.') : -1;
      const label = fieldLabel(name, titles);
      return {
        name,
        group: calculated
          ? 'Calculated columns'
          : dot > 0
            ? fieldLabel(name.slice(0, dot), titles)
            : 'Columns',
        label,
        short: Object.hasOwn(titles, name) ? label : humanize(name.slice(dot + 1)),
        type,
        description,
      };
    });
}

/** Returns the entries that contain all words of a text. Those that match only by description come last. */
export function matching<T extends Pickable>(entries: T[], text: string): T[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const containing = (textOf: (entry: T) => string) =>
    entries.filter((entry) => words.every((word) => textOf(entry).toLowerCase().includes(word)));
  return [
    ...new Set([
      ...entries.filter(({ label, name }) =>
        [label, name].some((own) => own.toLowerCase() === words.join(' ')),
      ),
      ...containing(({ label, name }) => `${label} ${name}`),
      ...containing(({ label, name, description }) => `${label} ${name} ${description ?? ''}`),
    ]),
  ];
}

function Entry({ entry, isSelected, onPick }: { entry: Pickable; isSelected: boolean; onPick: () => void }) {
  const { name, label, short = label, type, description } = entry;
  const id = useId();
  return (
    <div className="field-entry" title={[name, description].filter(Boolean).join(': ')}>
      <button
        type="button"
        aria-label={label}
        aria-describedby={description ? id : undefined}
        aria-current={isSelected}
        data-field={name}
        onClick={onPick}
      >
        <span className="ell">{short}</span>
      </button>
      <span className="mut">{type?.toLowerCase().replace(/\(.*/, '')}</span>
      {description && (
        <small id={id} className="mut">
          {description}
        </small>
      )}
    </div>
  );
}

interface FieldPickerProps<T> {
  entries: T[];
  /** The name of the current choice. */
  selected?: string | undefined;
  onPick: (entry: T) => void;
}

/** A searchable, grouped list of fields. Enter picks the first match. */
export function FieldPicker<T extends Pickable>({ entries, selected, onPick }: FieldPickerProps<T>) {
  const [text, setText] = useState('');
  const search = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => search.current?.focus(), []);
  const found = text.trim() ? matching(entries, text) : entries;
  return (
    <>
      <input
        ref={search}
        className="field"
        placeholder="Search fields"
        aria-label="Search fields"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !found[0]) return;
          // Otherwise the key would also press the button that receives the focus.
          event.preventDefault();
          onPick(found[0]);
        }}
      />
      <div className="picks scroll">
        {[...new Set(found.map((entry) => entry.group))].map((group) => (
          <section key={group} aria-label={group}>
            <p className="xs mut">{group}</p>
            {found
              .filter((entry) => entry.group === group)
              .map((entry) => (
                <Entry
                  key={entry.name}
                  entry={entry}
                  isSelected={entry.name === selected}
                  onPick={() => onPick(entry)}
                />
              ))}
          </section>
        ))}
        {found.length === 0 && text && <p className="note mut">No field contains “{text}”.</p>}
      </div>
    </>
  );
}
