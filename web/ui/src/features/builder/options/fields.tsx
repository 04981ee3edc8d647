import { type ReactNode, useState } from 'react';
import { tokensOf, useTheme } from '../../../ui/theme.ts';
import { COLOR_NAMES, namedColor } from '../../charts/colors.ts';

interface FieldProps<Value> {
  label: string;
  value: Value | undefined;
  onChange: (value: Value | undefined) => void;
}

/** A collapsed group of options. */
export function OptionSection({ title, children }: { title: string; children: ReactNode }) {
  const [open, setOpen] = useState(false);
  return (
    <details className="option-section" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {open && <div>{children}</div>}
    </details>
  );
}

export function TextField({ label, value, onChange }: FieldProps<string>) {
  return (
    <label className="slot">
      <span className="sm t2">{label}</span>
      <input
        className="field grow"
        value={value ?? ''}
        maxLength={200}
        onChange={(event) => onChange(event.target.value || undefined)}
      />
    </label>
  );
}

export function NumberField({
  label,
  value,
  onChange,
  placeholder,
}: FieldProps<number> & { placeholder: string }) {
  return (
    <label className="slot">
      <span className="sm t2">{label}</span>
      <input
        className="field grow"
        type="number"
        step="any"
        value={value ?? ''}
        placeholder={placeholder}
        onChange={({ target }) => onChange(target.value === '' ? undefined : Number(target.value))}
      />
    </label>
  );
}

export function CheckField({ label, value, onChange }: FieldProps<boolean>) {
  return (
    <label className="slot check">
      <input type="checkbox" checked={value ?? false} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  );
}

/** A drop-down list. Its children are options, of which the one with an empty value stands for undefined. */
export function SelectField<Value extends string>(props: FieldProps<Value> & { children: ReactNode }) {
  const { label, value, onChange, children } = props;
  return (
    <label className="slot grow">
      <span className="sm t2 ell" title={label}>
        {label}
      </span>
      <select
        className="field grow"
        value={value ?? ''}
        onChange={(event) => onChange((event.target.value as Value) || undefined)}
      >
        {children}
      </select>
    </label>
  );
}

const CUSTOM = 'Custom';

/** Chooses a color of the palette or any RGB color. */
export function ColorField({ label, value, onChange }: FieldProps<string>) {
  const tokens = tokensOf(useTheme());
  const rgb = namedColor(tokens, value ?? 'Blue').toLowerCase();
  return (
    <div className="slot">
      <SelectField
        label={label}
        value={value?.startsWith('#') ? CUSTOM : value}
        onChange={(name) => onChange(name === CUSTOM ? rgb : name)}
      >
        <option value="">Automatic</option>
        {[...COLOR_NAMES, CUSTOM].map((name) => (
          <option key={name}>{name}</option>
        ))}
      </SelectField>
      {value && (
        <input
          type="color"
          aria-label={`${label}: custom`}
          value={rgb}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </div>
  );
}
