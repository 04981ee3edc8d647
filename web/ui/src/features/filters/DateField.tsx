import { useId, useRef, useState } from 'react';
import { dataTime, toTime } from '../../ui/format.ts';
import { CalendarDays } from '../../ui/icons.ts';
import { parseTypedDate, spellOut } from './typedDate.ts';

interface DateFieldProps {
  label: string;
  /** The accessible name, which includes the label. */
  name: string;
  /** `YYYY-MM-DD`, or null for no date. */
  value: string | null;
  /** The date that is shown while there is no value, and at which the calendar opens. */
  suggestion: string | null;
  onChange: (day: string | null) => void;
}

const write = (day: string | null) => {
  const time = toTime(day);
  return time === null ? '' : dataTime(time, 'day');
};

/** A date that is typed in the viewer's locale or picked from a calendar. It shows how it reads the text. */
export function DateField({ label, name, value, suggestion, onChange }: DateFieldProps) {
  const [typed, setTyped] = useState<string>();
  const [rejected, setRejected] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const noteId = useId();
  const parsed = typed?.trim() ? parseTypedDate(typed) : undefined;
  const choose = (day: string | null) => {
    setTyped(undefined);
    setRejected(false);
    if (day !== value) onChange(day);
  };
  const commit = () => {
    if (parsed?.problem) setRejected(true);
    else if (typed !== undefined) choose(parsed?.day ?? null);
  };
  const problem = rejected ? parsed?.problem : undefined;
  return (
    <div className="date-field">
      <span className="sm t2">{label}</span>
      <div className="row">
        <input
          className="field grow"
          aria-label={name}
          aria-describedby={noteId}
          aria-invalid={problem !== undefined}
          maxLength={40}
          placeholder={write(suggestion)}
          value={typed ?? write(value)}
          onChange={(event) => setTyped(event.target.value)}
          onBlur={commit}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            // The field may be inside a form.
            event.preventDefault();
            commit();
          }}
        />
        <button
          type="button"
          className="btn icon"
          aria-label={`Pick the ${label.toLowerCase()}`}
          onClick={() => {
            if (!picker.current) return;
            picker.current.value = value ?? suggestion ?? '';
            picker.current.showPicker();
          }}
        >
          <CalendarDays size={14} aria-hidden="true" />
        </button>
        <input
          ref={picker}
          type="date"
          tabIndex={-1}
          aria-hidden="true"
          onChange={(event) => choose(event.target.value || null)}
        />
      </div>
      <p id={noteId} className={`sm ${problem ? 'bad' : 'mut'}`} role="status">
        {problem ?? (parsed?.day && spellOut(parsed.day))}
      </p>
    </div>
  );
}
