import { useState } from 'react';
import { Plus, X } from '../../ui/icons.ts';
import { type Mask, maskPresets } from './roleDraft.ts';
import type { Column } from './rowFilter.ts';

const CUSTOM = 'SQL expression';

interface MasksEditorProps {
  masks: Mask[];
  columns: Column[];
  onChange: (masks: Mask[]) => void;
}

/** Edits the column masks of a grant. */
export function MasksEditor({ masks, columns, onChange }: MasksEditorProps) {
  const free = columns.map(({ name }) => name).filter((name) => !masks.some(({ column }) => column === name));
  return (
    <div className="grant-lines">
      {masks.map((mask, i) => (
        <MaskRow
          key={i}
          mask={mask}
          free={free}
          presets={maskPresets(mask.column, columns)}
          onChange={(changed) => onChange(masks.flatMap((each, at) => (at === i ? (changed ?? []) : each)))}
        />
      ))}
      <div className="admin-list">
        {masks.length === 0 && <span className="t2">None</span>}
        {free.length > 0 && (
          <button
            type="button"
            className="btn small"
            onClick={() => onChange([...masks, { column: '', expression: 'NULL' }])}
          >
            <Plus size={12} aria-hidden="true" />
            Add mask
          </button>
        )}
      </div>
    </div>
  );
}

interface MaskRowProps {
  mask: Mask;
  /** The columns that have no mask yet. */
  free: string[];
  presets: Record<string, string>;
  /** Receives null when the mask is removed. */
  onChange: (mask: Mask | null) => void;
}

function MaskRow({ mask: { column, expression }, free, presets, onChange }: MaskRowProps) {
  // An expression that is being typed may pass through a preset, such as `0` on the way to `0.5`.
  const [typed, setTyped] = useState<string | null>(null);
  const preset = Object.keys(presets).find((label) => presets[label] === expression);
  const choice = typed === expression ? CUSTOM : (preset ?? CUSTOM);
  const set = (next: string, custom: boolean) => {
    setTyped(custom ? next : null);
    onChange({ column, expression: next });
  };
  return (
    <div className="grant-line">
      <select
        className="field"
        aria-label="Masked column"
        value={column}
        onChange={(event) => onChange({ column: event.target.value, expression: 'NULL' })}
      >
        <option value={column}>{column || 'Choose a column'}</option>
        {free.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <select
        className="field"
        aria-label="Mask"
        value={choice}
        onChange={({ target: { value } }) => set(presets[value] ?? expression, value === CUSTOM)}
      >
        {[...Object.keys(presets), CUSTOM].map((label) => (
          <option key={label}>{label}</option>
        ))}
      </select>
      {choice === CUSTOM && (
        <input
          className="field mono grow"
          aria-label="Mask expression"
          spellCheck={false}
          value={expression}
          onChange={(event) => set(event.target.value, true)}
        />
      )}
      <button
        type="button"
        className="btn ghost icon"
        aria-label="Remove mask"
        title="Remove mask"
        onClick={() => onChange(null)}
      >
        <X size={14} aria-hidden="true" />
      </button>
    </div>
  );
}
