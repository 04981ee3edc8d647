import { useLayoutEffect, useRef, useState } from 'react';

interface TextFieldProps {
  label: string;
  value: string;
  placeholder?: string | undefined;
  /** Whether the field is focused when it mounts. */
  focused?: boolean;
  /** Called on Enter or when the field loses the focus. */
  onDone: (text: string) => void;
}

export function TextField({ label, value, placeholder, focused = false, onDone }: TextFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (focused) input.current?.focus();
  }, [focused]);
  return (
    <input
      key={value}
      ref={input}
      className="field"
      aria-label={label}
      placeholder={placeholder}
      defaultValue={value}
      onBlur={(event) => onDone(event.target.value)}
      onKeyDown={(event) => event.key === 'Enter' && event.currentTarget.blur()}
    />
  );
}

interface ChoiceProps {
  label: string;
  /** One of the choices, or a custom value. */
  value: string;
  choices: (readonly [value: string, title: string])[];
  /** The placeholder for a custom value. If undefined, custom values are not allowed. */
  example?: string | undefined;
  onChange: (value: string) => void;
}

const CUSTOM = '\0another';

/** A select whose last entry switches to a text field for a custom value. */
export function Choice({ label, value, choices, example, onChange }: ChoiceProps) {
  const [isCustom, setCustom] = useState(false);
  if (isCustom) {
    const done = (text: string) => {
      setCustom(false);
      if (text) onChange(text);
    };
    return <TextField label={label} value="" placeholder={example} focused onDone={done} />;
  }
  const listed = choices.some(([known]) => known === value);
  return (
    <select
      className="field"
      aria-label={label}
      value={value}
      onChange={({ target }) => (target.value === CUSTOM ? setCustom(true) : onChange(target.value))}
    >
      {!listed && <option value={value}>{value}</option>}
      {choices.map(([known, title]) => (
        <option key={known} value={known}>
          {title}
        </option>
      ))}
      {example !== undefined && <option value={CUSTOM}>other…</option>}
    </select>
  );
}
