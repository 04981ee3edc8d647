import type { ReportSpec } from '../../api/reports.ts';
import { asPeriod } from '../../ui/periods.ts';
import { describeCalendar } from '../calendar/calendar.ts';
import type { Source } from './source.ts';

/** Describes the calendar in which a report reads its dashboard. */
export const describeDates = ({ content, schedule }: ReportSpec, source: Source | undefined) =>
  content.calendar === 'Dashboard'
    ? `The dashboard’s calendar${source?.calendar ? ` (${describeCalendar(source.calendar)})` : ''}`
    : `The schedule’s time zone (${schedule?.timeZone ?? 'UTC'})`;

interface DateFieldsProps {
  spec: ReportSpec;
  source: Source;
  onChange: (content: ReportSpec['content']) => void;
}

/** Selects the calendar and the grain in which a report reads its dashboard. */
export function DateFields({ spec, source, onChange }: DateFieldsProps) {
  const { content } = spec;
  const grains = new Set([...(source.grains ?? []), ...(content.grain ? [content.grain] : [])]);
  return (
    <div className="field-row">
      <label>
        <span>Dates follow</span>
        <select
          className="field"
          value={content.calendar ?? 'Schedule'}
          onChange={({ target }) =>
            onChange({ ...content, calendar: target.value === 'Dashboard' ? 'Dashboard' : undefined })
          }
        >
          {(['Dashboard', 'Schedule'] as const).map((calendar) => (
            <option key={calendar} value={calendar}>
              {describeDates({ ...spec, content: { ...content, calendar } }, source)}
            </option>
          ))}
        </select>
      </label>
      {grains.size > 0 && (
        <label>
          <span>Group dates by</span>
          <select
            className="field"
            value={content.grain ?? ''}
            onChange={({ target }) => onChange({ ...content, grain: asPeriod(target.value) })}
          >
            <option value="">Default of each chart</option>
            {[...grains].map((grain) => (
              <option key={grain}>{grain}</option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}
