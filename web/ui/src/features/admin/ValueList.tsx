import { useId, useState } from 'react';
import { X } from '../../ui/icons.ts';

interface ValueListProps {
  label: string;
  values: string[];
  suggestions: string[];
  placeholder: string;
  onChange: (values: string[]) => void;
}

/** Edits a set of strings. Enter or leaving the field adds the typed text, so that none is lost. */
export function ValueList({ label, values, suggestions, placeholder, onChange }: ValueListProps) {
  const list = useId();
  const [text, setText] = useState('');
  const add = () => {
    // A stored value may have surrounding spaces; typed ones are accidental.
    const value = suggestions.includes(text) ? text : text.trim();
    if (value && !values.includes(value)) onChange([...values, value]);
    setText('');
  };
  return (
    <div className="value-list">
      {values.map((value) => (
        <span key={value} className="value-chip">
          <span className="ell">{value}</span>
          <button
            type="button"
            className="btn ghost small icon"
            aria-label={`Remove ${value}`}
            onClick={() => onChange(values.filter((other) => other !== value))}
          >
            <X size={12} aria-hidden="true" />
          </button>
        </span>
      ))}
      <input
        className="field"
        aria-label={label}
        list={list}
        placeholder={placeholder}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onBlur={add}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          add();
        }}
      />
      <datalist id={list}>
        {suggestions
          .filter((value) => !values.includes(value))
          .map((value) => (
            <option key={value} value={value} />
          ))}
      </datalist>
    </div>
  );
}
