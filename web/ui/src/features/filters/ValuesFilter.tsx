import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useId, useState } from 'react';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { filterTitle } from './choice.ts';
import type { FilterControlProps } from './FilterChip.tsx';
import { valueLabel } from './filterLabels.ts';

/** A searchable list of a column's values with their counts, to select or exclude. */
export function ValuesFilter({ filter, choice, loadOptions, onChange }: FilterControlProps) {
  const [text, setText] = useState('');
  const searchText = useDeferredValue(text.trim());
  const options = useQuery({
    queryKey: [...loadOptions.key, searchText],
    queryFn: ({ signal }) => loadOptions.load(searchText, signal),
    placeholderData: keepPreviousData,
  });
  const chosen = choice?.values ?? [];
  const group = useId();
  // A value without values has no operator, so the control remembers it until one is selected.
  const [excludeNext, setExcludeNext] = useState(choice?.exclude === true);
  const exclude = !filter.single && (chosen.length > 0 ? choice?.exclude === true : excludeNext);
  const select = (values: (string | null)[], not: boolean) =>
    onChange({ values, ...(not && { exclude: true }) });
  const toggle = (value: string | null) => {
    if (filter.single) select([value], false);
    else select(chosen.includes(value) ? chosen.filter((v) => v !== value) : [...chosen, value], exclude);
  };
  const setExclude = (not: boolean) => {
    setExcludeNext(not);
    if (chosen.length > 0) select(chosen, not);
  };
  const found = (options.data?.values ?? []).map((o) => ({
    value: o.value ?? null,
    count: o.count as number | null,
  }));
  // Selected values stay visible even if they do not match the search.
  const missing = chosen
    .filter((v) => !found.some((o) => o.value === v))
    .map((value) => ({ value, count: null }));
  const title = filterTitle(filter);
  // Enter toggles the first match; arrow keys move between the search field and the list.
  const keys = (event: React.KeyboardEvent<HTMLElement>) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const search = event.target instanceof HTMLInputElement && event.target.type === 'text';
    if (event.key === 'Enter' && search) {
      // The control may be inside a form.
      event.preventDefault();
      if (found[0] && !options.isPlaceholderData) toggle(found[0].value);
    }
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
            <input
              type={filter.single ? 'radio' : 'checkbox'}
              name={group}
              checked={chosen.includes(value)}
              onChange={() => toggle(value)}
            />
            <span className={`ell grow ${value?.trim() ? '' : 'null'}`}>{valueLabel(value)}</span>
            <span className="mut tn">{count === null ? '' : exact(count)}</span>
          </label>
        ))}
        {options.data && found.length === 0 && <p className="note mut">No value contains “{searchText}”.</p>}
        {options.data?.truncated && <p className="note mut">More values exist. Search to find them.</p>}
      </div>
      {exclude && (
        <p className="null-note sm mut">
          {chosen.includes(null)
            ? 'Rows without a value (null) are excluded.'
            : 'Rows without a value (null) are included.'}
        </p>
      )}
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
        {!filter.single && (
          <>
            <span className="sm mut">{chosen.length > 0 && `${chosen.length} selected`}</span>
            <button
              type="button"
              className="btn small"
              aria-pressed={!exclude}
              onClick={() => setExclude(false)}
            >
              Is
            </button>
            <button
              type="button"
              className="btn small"
              aria-pressed={exclude}
              onClick={() => setExclude(true)}
            >
              Is not
            </button>
          </>
        )}
      </div>
    </div>
  );
}
