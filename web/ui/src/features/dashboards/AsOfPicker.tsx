import DatePicker from 'antd/es/date-picker';
import dayjs from 'dayjs';
import { AntTheme } from '../../ui/AntTheme.tsx';
import { locale, zone } from '../../ui/format.ts';

interface AsOfPickerProps {
  /** An ISO 8601 timestamp; null for the current data. */
  value: string | null;
  onChange: (time: string | null) => void;
}

/** Selects the past timestamp at which all tables are read. */
export function AsOfPicker({ value, onChange }: AsOfPickerProps) {
  return (
    <AntTheme>
      <div className="range-filter">
        <div className="range-part">
          <span className="sm t2">Read all tables as of ({zone()})</span>
          <DatePicker
            showTime
            aria-label="As of"
            value={value ? dayjs(value) : null}
            maxDate={dayjs()}
            format={locale() === 'en-US' ? 'MMM D, YYYY, HH:mm:ss' : 'D MMM YYYY, HH:mm:ss'}
            onChange={(time) => onChange(time ? time.toISOString() : null)}
          />
        </div>
        <button type="button" className="btn small" disabled={value === null} onClick={() => onChange(null)}>
          Now
        </button>
      </div>
    </AntTheme>
  );
}
