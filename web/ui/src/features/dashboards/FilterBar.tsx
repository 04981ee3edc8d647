import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { dateTime, zone } from '../../ui/format.ts';
import { CircleCheck, TriangleAlert } from '../../ui/icons.ts';
import type { Choices } from '../filters/choice.ts';
import { FilterChip } from '../filters/FilterChip.tsx';
import { optionsOfDashboard } from '../filters/options.ts';
import type { Freshness } from './freshness.ts';

interface FilterBarProps {
  slug: string;
  filters: FilterSpec[];
  choices: Choices;
  freshness: Freshness;
  charts: number;
  onChange: (filter: FilterSpec, choice: FilterChoice | undefined) => void;
}

/** Shows the dashboard's filters with their current values, and the freshness of the data. */
export function FilterBar({ slug, filters, choices, freshness, charts, onChange }: FilterBarProps) {
  return (
    <div className="filter-bar" role="toolbar" aria-label="Filters">
      {filters.map((filter) => (
        <FilterChip
          key={filter.name}
          filter={filter}
          choice={choices[filter.name]}
          loadOptions={optionsOfDashboard(slug, filter)}
          onChange={(next) => onChange(filter, next)}
        />
      ))}
      <span className="grow" />
      <FreshnessLine freshness={freshness} charts={charts} />
    </div>
  );
}

function FreshnessLine({ freshness, charts }: { freshness: Freshness; charts: number }) {
  if (freshness.charts === 0) return null;
  const { snapshotEpochMillis: at, cached, differs, coreSeconds } = freshness;
  const Icon = differs ? TriangleAlert : CircleCheck;
  return (
    <span
      className={`fresh-line tn ${differs ? 'warn' : ''}`}
      role="status"
      title={`Times in ${zone()}`}
      data-testid="freshness"
    >
      <Icon size={12} aria-hidden="true" />
      <span>
        {at != null && `Data as of ${dateTime(at)} · `}
        {differs && 'charts show different snapshots · '}
        {freshness.charts < charts ? `${freshness.charts} of ${charts} loaded · ` : ''}
        {cached} of {freshness.charts} from cache · {coreSeconds.toFixed(2)} core-s
      </span>
    </span>
  );
}
