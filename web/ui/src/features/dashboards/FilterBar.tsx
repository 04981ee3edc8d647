import type { DashboardResponse, FilterChoice, FilterSpec } from '../../api/types.ts';
import { zone } from '../../ui/format.ts';
import { ListFilter } from '../../ui/icons.ts';
import type { Period } from '../../ui/periods.ts';
import { describeCalendar } from '../calendar/calendar.ts';
import { grainsOf } from '../dashboard-model/grainSwitch.ts';
import { ClearButton, FilterChip } from '../filters/FilterChip.tsx';
import { optionsOfDashboard } from '../filters/options.ts';
import { GrainChip } from './GrainChip.tsx';
import { describeMark } from './markLabels.ts';
import { type CrossFilter, markColumns } from './marks.ts';
import type { View } from './view.ts';

interface FilterBarProps {
  dashboard: DashboardResponse;
  view: Required<View>;
  /** Whether a chart has returned timestamps with a time zone. */
  hasTimes?: boolean;
  onGrain: (grain: Period | null) => void;
  onChange: (filter: FilterSpec, choice: FilterChoice | undefined) => void;
  onClearCrossFilter: (chart: string) => void;
}

/** Describes a cross-filter: `Origin ORD`. */
export function describeCrossFilter(dashboard: DashboardResponse, { chart, mark }: CrossFilter): string {
  const source = dashboard.resource.spec.charts.find(({ name }) => name === chart);
  return describeMark(mark, source && markColumns(dashboard, source), source);
}

/** Shows the dashboard's filters with their current values, and the marks that filter it. */
export function FilterBar({
  dashboard,
  view,
  hasTimes,
  onChange,
  onGrain,
  onClearCrossFilter,
}: FilterBarProps) {
  const { filters, choices, crossFilters } = view;
  const empty = filters.length + crossFilters.length === 0;
  const { charts } = dashboard.resource.spec;
  const grains = grainsOf(charts);
  const calendar = describeCalendar(dashboard.calendar);
  const [zoneName = ''] = calendar.split(' · ');
  const hasDates = hasTimes || grains.length > 0 || filters.some(({ type }) => type === 'DateRange');
  // A viewer assumes the browser's time zone, and ISO weeks and years.
  const namesCalendar = hasDates && calendar !== zone().replaceAll('_', ' ');
  // The hint of an empty bar refers to other charts.
  const hasHint = empty && charts.length > 1;
  if (empty && !hasHint && grains.length === 0 && !namesCalendar) return null;
  return (
    <div className="filter-bar" role="toolbar" aria-label="Filters">
      {filters.map((filter) => (
        <FilterChip
          key={filter.name}
          filter={filter}
          choice={choices[filter.name]}
          loadOptions={optionsOfDashboard(dashboard.slug, filter)}
          dates={view}
          onChange={(next) => onChange(filter, next)}
        />
      ))}
      {grains.length > 0 && <GrainChip grains={grains} grain={view.grain} onChange={onGrain} />}
      {crossFilters.map((crossFilter) => {
        const text = describeCrossFilter(dashboard, crossFilter);
        const source = dashboard.resource.spec.charts.find(({ name }) => name === crossFilter.chart);
        return (
          <span key={crossFilter.chart} className="chip-group on clearable">
            <span
              className="chip on cross-filter"
              title={`${text}, selected in ${source?.title ?? crossFilter.chart}`}
            >
              <ListFilter size={12} aria-hidden="true" />
              <span className="ell">{text}</span>
            </span>
            <ClearButton label={`Clear ${text}`} onClick={() => onClearCrossFilter(crossFilter.chart)} />
          </span>
        );
      })}
      {hasHint && (
        <span className="sm mut filter-hint">Select a mark in a chart to filter the other charts.</span>
      )}
      {namesCalendar && (
        <span className="sm mut calendar-note" title={calendar}>
          Dates in {zoneName}
          <span className="not-on-phone">{calendar.slice(zoneName.length)}</span>
        </span>
      )}
    </div>
  );
}
