import { useState } from 'react';
import { zone } from '../../ui/format.ts';
import { NextRuns } from './NextRuns.tsx';
import { RecurrenceFields } from './RecurrenceFields.tsx';
import { parseCron, type Recurrence, type Triggers, toCron, withKind } from './recurrence.ts';
import { TableTriggers } from './TableTriggers.tsx';
import './schedules.css';

type Frequency = Recurrence['kind'] | 'cron' | 'data';

const FREQUENCIES: Record<Frequency, string> = {
  hourly: 'Every hour',
  daily: 'Every day',
  weekly: 'Every week',
  monthly: 'Every month',
  data: 'When a table changes',
  cron: 'Custom (cron)',
};

/** The schedule of a new report or notebook. */
export const defaultSchedule = () => ({ cron: toCron(withKind(null, 'daily')), timeZone: zone() });

interface ScheduleFieldsProps {
  value: Triggers;
  onChange: (triggers: Triggers) => void;
}

/** Edits `schedule` and `after`. An expression is rewritten only when the user changes it. */
export function ScheduleFields({ value: { schedule, after = [] }, onChange }: ScheduleFieldsProps) {
  // Stay in cron mode while the typed expression happens to match a recurrence.
  const [cronChosen, setCronChosen] = useState(false);
  const recurrence = schedule && !cronChosen ? parseCron(schedule.cron) : null;
  const frequency = schedule ? (recurrence?.kind ?? 'cron') : 'data';
  const timeZone = schedule ? (schedule.timeZone ?? 'UTC') : zone();
  const setCron = (cron: string) => onChange({ schedule: { cron, timeZone }, after });
  const choose = (next: Frequency) => {
    setCronChosen(next === 'cron');
    if (next === 'data') onChange({ schedule: undefined, after });
    else if (next === 'cron') setCron((schedule ?? defaultSchedule()).cron);
    else setCron(toCron(withKind(recurrence, next)));
  };
  return (
    <>
      <div className="field-row">
        <label>
          <span>Frequency</span>
          <select
            className="field"
            value={frequency}
            onChange={(event) => choose(event.target.value as Frequency)}
          >
            {Object.entries(FREQUENCIES).map(([name, label]) => (
              <option key={name} value={name}>
                {label}
              </option>
            ))}
          </select>
        </label>
        {recurrence && <RecurrenceFields value={recurrence} onChange={(next) => setCron(toCron(next))} />}
        {schedule && !recurrence && (
          <label>
            <span>Minute, hour, day, month, weekday</span>
            <input
              className="field mono"
              required
              maxLength={100}
              spellCheck={false}
              value={schedule.cron}
              onChange={(event) => {
                setCronChosen(true);
                setCron(event.target.value);
              }}
            />
          </label>
        )}
        {schedule && (
          <label>
            <span>Time zone</span>
            <select
              className="field"
              value={timeZone}
              onChange={(event) =>
                onChange({ schedule: { ...schedule, timeZone: event.target.value }, after })
              }
            >
              {[...new Set(['UTC', timeZone, ...Intl.supportedValuesOf('timeZone')])].map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        )}
      </div>
      {schedule && <NextRuns cron={schedule.cron} timeZone={timeZone} />}
      {(!schedule || after.length > 0) && (
        <TableTriggers
          tables={after}
          required={!schedule}
          onChange={(tables) => onChange({ schedule, after: tables })}
        />
      )}
    </>
  );
}
