import { useQuery } from '@tanstack/react-query';
import { loadUsage } from '../../api/activity.ts';
import { X } from '../../ui/icons.ts';
import { ORIGIN_LABELS, shortName } from '../queries/origin.ts';
import { useSession } from '../session/session.ts';
import type { FilterChanges, UrlFilters } from './useUrlFilters.ts';
import './usage.css';

/** The filters that the usage and activity pages share. */
export const SCOPE = ['user', 'cluster', 'origin', 'name'] as const;
export type ScopeName = (typeof SCOPE)[number];

interface FilterSelectProps {
  label: string;
  value: string | undefined;
  /** Pairs of a value and its label. The empty value means no filter. */
  options: (readonly [string, string])[];
  onChange: (value: string) => void;
}

/** A labelled drop-down list. It also offers its current value, which a link may have set to anything. */
export function FilterSelect({ label, value = '', options, onChange }: FilterSelectProps) {
  const all = options.some(([each]) => each === value) ? options : [...options, [value, value] as const];
  return (
    <label className="list-filter">
      <span>{label}</span>
      <select
        className="field"
        aria-label={label}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      >
        {all.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

const KEYS_STALE_MILLIS = 60_000;
const ALL = ['', 'All'] as const;
// The query of an export is recorded as a job.
const ORIGINS = Object.entries(ORIGIN_LABELS).filter(([kind]) => kind !== 'EXPORT');

/** Lists the users or clusters that have usage, including removed ones. */
function useNames(by: 'user' | 'cluster', enabled: boolean) {
  const usage = useQuery({
    queryKey: ['usage', 'names', by],
    queryFn: () => loadUsage({ by, from: '1970-01-01' }),
    staleTime: KEYS_STALE_MILLIS,
    enabled,
  });
  const names = (usage.data?.groups ?? []).map((group) => group.key).sort();
  return [ALL, ...names.map((name) => [name, name] as const)];
}

interface ScopeFiltersProps {
  filters: UrlFilters<ScopeName>;
  onChange: (changes: FilterChanges<ScopeName>) => void;
}

/** Filters by user, cluster and origin. */
export function ScopeFilters({ filters, onChange }: ScopeFiltersProps) {
  const admin = useSession().data?.admin ?? false;
  const users = useNames('user', admin);
  const clusters = useNames('cluster', true);
  return (
    <>
      {(admin || filters.user) && (
        <FilterSelect
          label="User"
          value={filters.user}
          options={users}
          onChange={(user) => onChange({ user })}
        />
      )}
      <FilterSelect
        label="Cluster"
        value={filters.cluster}
        options={clusters}
        onChange={(cluster) => onChange({ cluster })}
      />
      <FilterSelect
        label="Origin"
        value={filters.origin}
        options={[ALL, ...ORIGINS]}
        onChange={(origin) => onChange({ origin, name: '' })}
      />
      {filters.name && (
        <button
          type="button"
          className="btn name-filter"
          aria-label={`Remove the filter on ${shortName(filters.name)}`}
          onClick={() => onChange({ name: '' })}
        >
          <span className="ell">{shortName(filters.name)}</span>
          <X size={12} aria-hidden="true" />
        </button>
      )}
    </>
  );
}
