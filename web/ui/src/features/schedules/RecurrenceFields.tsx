import { MONTH_DAY_MAX, type Recurrence, twoDigits, WEEK, WEEKDAYS } from './recurrence.ts';

interface RecurrenceFieldsProps {
  value: Recurrence;
  onChange: (recurrence: Recurrence) => void;
}

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** The day and time of a recurrence. */
export function RecurrenceFields({ value, onChange }: RecurrenceFieldsProps) {
  if (value.kind === 'hourly') {
    return (
      <label>
        <span>Minute</span>
        <select
          className="field"
          value={value.minute}
          onChange={(event) => onChange({ ...value, minute: Number(event.target.value) })}
        >
          {range(0, 59).map((minute) => (
            <option key={minute} value={minute}>
              :{twoDigits(minute)}
            </option>
          ))}
        </select>
      </label>
    );
  }
  return (
    <>
      {value.kind === 'weekly' && (
        <fieldset className="weekdays" aria-label="Days">
          {WEEK.map((day) => {
            const chosen = value.days.includes(day);
            const days = chosen ? value.days.filter((other) => other !== day) : [...value.days, day];
            return (
              <button
                key={day}
                type="button"
                className="btn"
                aria-label={WEEKDAYS[day]}
                aria-pressed={chosen}
                title={days.length === 0 ? 'Select another day first' : WEEKDAYS[day]}
                onClick={() => days.length > 0 && onChange({ ...value, days })}
              >
                {WEEKDAYS[day]?.slice(0, 2)}
              </button>
            );
          })}
        </fieldset>
      )}
      {value.kind === 'monthly' && (
        <label>
          <span>Day</span>
          <select
            className="field"
            value={value.day}
            onChange={(event) => onChange({ ...value, day: Number(event.target.value) })}
          >
            {range(1, MONTH_DAY_MAX).map((day) => (
              <option key={day}>{day}</option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>Time</span>
        {/* Uncontrolled, because the value is empty while a part of the time is being retyped. */}
        <input
          className="field"
          type="time"
          required
          defaultValue={value.time}
          onChange={({ target }) => target.value && onChange({ ...value, time: target.value })}
        />
      </label>
    </>
  );
}
