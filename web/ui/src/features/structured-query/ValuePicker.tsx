import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { FieldValuesRequest } from '../../api/schema.ts';
import { structuredApi } from '../../api/structured.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { valueTitle } from './filters.ts';
import { useDebounced } from './useDebounced.ts';

const VALUES_MAX = 200;
const SEARCH_MILLIS = 250;

/** The request for the values of a field. */
export type ValueSource = Omit<FieldValuesRequest, 'search' | 'limit'>;

interface ValuePickerProps {
  title: string;
  /** Null if the values cannot be listed; the user then types them. */
  source: ValueSource | null;
  chosen: (string | null)[];
  onChange: (chosen: (string | null)[]) => void;
}

/** A searchable multi-select of a field's most frequent values. It also accepts values that do not occur yet. */
export function ValuePicker({ title, source, chosen, onChange }: ValuePickerProps) {
  const [text, setText] = useState('');
  const search = useDebounced(text.trim(), SEARCH_MILLIS);
  const options = useQuery({
    queryKey: ['field-values', source, search],
    queryFn: ({ signal }) =>
      source && structuredApi.values({ ...source, limit: VALUES_MAX, ...(search && { search }) }, signal),
    placeholderData: keepPreviousData,
    retry: false,
  });
  const found = (options.data?.values ?? []).map(({ value, count }) => ({ value: value ?? null, count }));
  const isFound = (value: string | null) => found.some((option) => option.value === value);
  const typed = text !== '' && !isFound(text) && !chosen.includes(text) ? [text] : [];
  const unlisted = (values: (string | null)[]) => values.map((value) => ({ value, count: null }));
  const list = [...unlisted(chosen.filter((value) => !isFound(value))), ...found, ...unlisted(typed)];
  const toggle = (value: string | null) =>
    onChange(chosen.includes(value) ? chosen.filter((other) => other !== value) : [...chosen, value]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the inputs.
    <div className="pick-list" onKeyDown={moveFocus}>
      <input
        className="field"
        placeholder={source ? 'Search values' : 'Type a value'}
        aria-label={`Search ${title}`}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      {options.error && <ErrorNote error={options.error} />}
      {options.isPending && <Loading lines={3} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot scroll. */}
      <div className="picks scroll" role="group" aria-label={`Values of ${title}`}>
        {list.map(({ value, count }) => (
          <label key={value === null ? 'null' : `=${value}`}>
            <input type="checkbox" checked={chosen.includes(value)} onChange={() => toggle(value)} />
            <span className={`ell grow ${value?.trim() ? '' : 'null'}`}>{valueTitle(value)}</span>
            <span className="mut tn">{count === null ? value === typed[0] && 'as typed' : exact(count)}</span>
          </label>
        ))}
        {options.data?.truncated && <p className="note mut">More values exist. Search to find them.</p>}
      </div>
    </div>
  );
}

/** Moves the focus between the search input and the entries of a list with the arrow keys. */
export function moveFocus(event: React.KeyboardEvent<HTMLElement>) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('input, button')];
  stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
}
