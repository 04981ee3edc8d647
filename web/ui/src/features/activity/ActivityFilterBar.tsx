import { useEffect, useRef, useState } from 'react';
import { FilterSelect, ScopeFilters } from '../usage/ScopeFilters.tsx';
import type { FilterChanges } from '../usage/useUrlFilters.ts';
import {
  type ActivityFilters,
  type ActivityParameter,
  ALL_HOURS,
  FILTERS,
  localInput,
} from './activityQuery.ts';

const CUSTOM = 'custom';
const TIMES = [
  ['1', 'Last hour'],
  ['', 'Last 24 hours'],
  ['168', 'Last 7 days'],
  ['720', 'Last 30 days'],
  [ALL_HOURS, 'All'],
  [CUSTOM, 'Custom'],
] as const;
const STATES = [
  ['', 'All'],
  ['QUEUED,PLANNING,RUNNING', 'Running or queued'],
  ['SUCCEEDED', 'Done'],
  ['FAILED', 'Failed'],
  ['CANCELLED', 'Cancelled'],
] as const;
const DURATIONS = [
  ['', 'Any'],
  ['100', '100 ms or more'],
  ['1000', '1 s or more'],
  ['10000', '10 s or more'],
  ['60000', '1 min or more'],
  ['600000', '10 min or more'],
] as const;
const TYPING_PAUSE_MILLIS = 300;

interface FilterProps {
  filters: ActivityFilters;
  onChange: (changes: FilterChanges<ActivityParameter>) => void;
}

/** The filters of the query list. */
export function ActivityFilterBar({ filters, onChange }: FilterProps) {
  const custom = Boolean(filters.from ?? filters.to);
  const time = (name: 'from' | 'to', label: string) => (
    <label className="list-filter">
      <span>{label}</span>
      <input
        type="datetime-local"
        className="field"
        min="1970-01-01T00:00"
        max="9999-12-31T23:59"
        defaultValue={localInput(filters[name])}
        onChange={({ target }) =>
          target.value && target.validity.valid && onChange({ [name]: new Date(target.value).toISOString() })
        }
      />
    </label>
  );
  const setTime = (hours: string) =>
    onChange(
      hours === CUSTOM
        ? { hours: '', from: new Date(new Date().setHours(0, 0, 0, 0)).toISOString() }
        : { hours, from: '', to: '' },
    );
  return (
    <div className="list-filters">
      <FilterSelect
        label="Time"
        value={custom ? CUSTOM : filters.hours}
        options={[...TIMES]}
        onChange={setTime}
      />
      {custom && time('from', 'From')}
      {custom && time('to', 'To')}
      <ScopeFilters filters={filters} onChange={onChange} />
      <FilterSelect
        label="State"
        value={filters.state}
        options={[...STATES]}
        onChange={(state) => onChange({ state })}
      />
      <FilterSelect
        label="Duration"
        value={filters.minMillis}
        options={[...DURATIONS]}
        onChange={(minMillis) => onChange({ minMillis })}
      />
      {FILTERS.some((name) => filters[name]) && (
        <button
          type="button"
          className="btn ghost small"
          onClick={() => onChange(Object.fromEntries(FILTERS.map((name) => [name, ''])))}
        >
          Clear filters
        </button>
      )}
    </div>
  );
}

/** The search field. It changes the URL, and so starts a search, when the user pauses. */
export function ActivitySearch({ filters, onChange }: FilterProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const latest = useRef(onChange);
  useEffect(() => {
    latest.current = onChange;
  });
  useEffect(() => {
    if (typed === null) return;
    const timer = setTimeout(() => {
      latest.current({ q: typed });
      setTyped(null);
    }, TYPING_PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <input
      className="field activity-find"
      placeholder="Search by SQL, origin or ID"
      aria-label="Search queries"
      value={typed ?? filters.q ?? ''}
      onChange={(event) => setTyped(event.target.value)}
    />
  );
}
