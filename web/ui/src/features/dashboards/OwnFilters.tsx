import { Funnel } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import type { RenderSpec } from '../charts/data.ts';
import { describeFilters } from '../charts/describeFilters.ts';

/** The filters of a chart's own query, in the header of its card. A click lists them in full. */
export function OwnFilters({ chart }: { chart: RenderSpec }) {
  const filters = describeFilters(chart, chart.titles);
  if (filters.length === 0) return null;
  return (
    <span className="own-filters">
      <Popover
        title="Filters of this chart"
        hint={filters.join('\n')}
        width={280}
        buttonClass="own-filters-button"
        button={
          <>
            <Funnel size={12} aria-hidden="true" />
            <span className="ell">{filters.join(' · ')}</span>
          </>
        }
      >
        {() => (
          <div className="note">
            {filters.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        )}
      </Popover>
    </span>
  );
}
