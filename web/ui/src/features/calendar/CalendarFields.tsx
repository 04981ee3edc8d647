import type { CalendarSettings } from '../../api/calendar.ts';
import { MONTHS, WEEKDAYS } from './calendar.ts';
import { useWarehouseCalendar } from './useWarehouseCalendar.ts';
import './calendar.css';

interface CalendarFieldsProps {
  value: CalendarSettings | undefined;
  /** Receives undefined if every field is inherited. */
  onChange: (value: CalendarSettings | undefined) => void;
  /** Whether a field may be left to the warehouse's calendar. */
  inherits?: boolean;
  disabled?: boolean;
}

/** Edits the time zone, week start and fiscal year of a dashboard or of the warehouse. */
export function CalendarFields({ value = {}, onChange, inherits = true, disabled }: CalendarFieldsProps) {
  const warehouse = useWarehouseCalendar().data?.calendar;
  const field = (
    name: keyof CalendarSettings,
    label: string,
    options: readonly (string | number)[],
    text: (option: string | number) => string | undefined = String,
  ) => (
    <label>
      <span className="sm t2">{label}</span>
      <select
        className="field"
        disabled={disabled}
        value={value[name] ?? ''}
        onChange={({ target }) => {
          const { [name]: _, ...others } = value;
          const chosen = options.find((option) => String(option) === target.value);
          const next = chosen === undefined ? others : { ...others, [name]: chosen };
          onChange(Object.keys(next).length > 0 ? next : undefined);
        }}
      >
        {inherits && <option value="">Warehouse{warehouse && ` (${text(warehouse[name])})`}</option>}
        {options.map((option) => (
          <option key={option} value={option}>
            {text(option)}
          </option>
        ))}
      </select>
    </label>
  );
  const zones = new Set(['UTC', value.timeZone ?? 'UTC', ...Intl.supportedValuesOf('timeZone')]);
  return (
    <fieldset className="calendar-fields" aria-label="Calendar">
      {field('timeZone', 'Time zone', [...zones])}
      {field('weekStart', 'Week starts on', [...WEEKDAYS.slice(1), WEEKDAYS[0]])}
      {field(
        'fiscalYearStartMonth',
        'Fiscal year starts in',
        MONTHS.map((_, i) => i + 1),
        (month) => MONTHS[Number(month) - 1],
      )}
    </fieldset>
  );
}
