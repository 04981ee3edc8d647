import type { DashboardSpec } from '../../api/types.ts';
import { CalendarFields } from '../calendar/CalendarFields.tsx';
import { patched } from '../structured-query/patch.ts';

const REFRESHES: [number, string][] = [
  [0, 'off'],
  [10, 'every 10 seconds'],
  [60, 'every minute'],
  [300, 'every 5 minutes'],
  [3600, 'every hour'],
];

interface SettingsFormProps {
  spec: DashboardSpec;
  onChange: (spec: DashboardSpec) => void;
}

/** Edits the description, folder, auto-refresh interval and calendar of a dashboard. */
export function SettingsForm({ spec, onChange }: SettingsFormProps) {
  const seconds = spec.refresh?.everySeconds ?? 0;
  const known = REFRESHES.some(([each]) => each === seconds);
  return (
    <div className="save-form">
      <label>
        <span className="sm t2">Description (Markdown)</span>
        <textarea
          className="field tall"
          rows={4}
          maxLength={10_000}
          value={spec.description ?? ''}
          onChange={(event) => onChange({ ...spec, description: event.target.value })}
        />
      </label>
      <label>
        <span className="sm t2">Folder (use / to nest)</span>
        <input
          className="field"
          maxLength={200}
          value={spec.folder ?? ''}
          onChange={(event) => onChange({ ...spec, folder: event.target.value })}
        />
      </label>
      <label>
        <span className="sm t2">Auto-refresh</span>
        <select
          className="field"
          value={seconds}
          onChange={(event) => onChange({ ...spec, refresh: { everySeconds: Number(event.target.value) } })}
        >
          {[...REFRESHES, ...(known ? [] : [[seconds, `every ${seconds} seconds`] as const])].map(
            ([each, label]) => (
              <option key={each} value={each}>
                {label}
              </option>
            ),
          )}
        </select>
      </label>
      <CalendarFields value={spec.calendar} onChange={(calendar) => onChange(patched(spec, { calendar }))} />
    </div>
  );
}
