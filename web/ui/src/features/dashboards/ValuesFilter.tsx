import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useState } from 'react';
import { loadFilterOptions } from '../../api/index.ts';
import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { valueLabel } from './filterLabels.ts';

interface ValuesFilterProps {
  slug: string;
  filter: FilterSpec;
  choice: FilterChoice | undefined;
  onChange: (choice: FilterChoice | undefined) => void;
}

/** A searchable multi-select of a column's values with their counts. */
export function ValuesFilter({ slug, filter, choice, onChange }: ValuesFilterProps) {
  const [text, setText] = useState('');
  const searchText = useDeferredValue(text.trim());
  const options = useQuery({
    queryKey: ['filter-options', slug, filter.name, searchText],
    queryFn: ({ signal }) => loadFilterOptions(slug, filter.name, searchText, signal),
    placeholderData: keepPreviousData,
  });
  const chosen = choice?.values ?? [];
  const toggle = (value: string | null) =>
    onChange({ values: chosen.includes(value) ? chosen.filter((v) => v !== value) : [...chosen, value] });
  const found = (options.data?.values ?? []).map((o) => ({
    value: o.value ?? null,
    count: o.count as number | null,
  }));
  // Selected values stay visible even if they do not match the search.
  const missing = chosen
    .filter((v) => !found.some((o) => o.value === v))
    .map((value) => ({ value, count: null }));
  const title = filter.title ?? filter.name;
  // Enter toggles the first match; arrow keys move between the search field and the list.
  const keys = (event: React.KeyboardEvent<HTMLElement>) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const search = event.target instanceof HTMLInputElement && event.target.type !== 'checkbox';
    if (event.key === 'Enter' && search && found[0] && !options.isPlaceholderData) toggle(found[0].value);
    if (!step) return;
    event.preventDefault();
    const fields = [...event.currentTarget.querySelectorAll<HTMLElement>('input')];
    fields[fields.indexOf(event.target as HTMLElement) + step]?.focus();
  };

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the inputs.
    <div className="values-filter" onKeyDown={keys}>
      <input
        className="field"
        placeholder={`Search ${title}`}
        aria-label={`Search ${title}`}
        value={text}
        onChange={(e) => setText(e.target.value)}
      />
      {options.error && <ErrorNote error={options.error} />}
      {options.isPending && <Loading />}
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot scroll. */}
      <div className="values scroll" role="group" aria-label={title}>
        {[...missing, ...found].map(({ value, count }) => (
          <label key={value === null ? 'null' : `=${value}`}>
            <input type="checkbox" checked={chosen.includes(value)} onChange={() => toggle(value)} />
            <span className={`ell grow ${value?.trim() ? '' : 'null'}`}>{valueLabel(value)}</span>
            <span className="mut tn">{count === null ? '' : exact(count)}</span>
          </label>
        ))}
        {options.data && found.length === 0 && <p className="note mut">No value contains “{searchText}”.</p>}
        {options.data?.truncated && <p className="note mut">More values exist. Search to find them.</p>}
      </div>
      <div className="foot">
        <button
          type="button"
          className="btn ghost small"
          disabled={chosen.length === 0}
          onClick={() => onChange(undefined)}
        >
          Clear
        </button>
        <span className="grow" />
        <span className="sm mut">{chosen.length > 0 && `${chosen.length} selected`}</span>
      </div>
    </div>
  );
}
