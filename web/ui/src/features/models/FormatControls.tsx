import type { NumberFormatSpec } from '../../api/types.ts';
import { Select } from '../structured-query/controls.tsx';
import { patched } from '../structured-query/patch.ts';
import { Labeled, TextInput } from './parts.tsx';

const FORMATS: Partial<Record<NonNullable<NumberFormatSpec['kind']> | '', string>> = {
  '': 'Automatic',
  Number: 'Number',
  Percent: 'Percent',
  Money: 'Currency',
  Duration: 'Duration',
  Bytes: 'Bytes',
};
const DECIMALS_MAX = 10;

interface FormatProps {
  format: NumberFormatSpec | undefined;
  /** Receives undefined for a format without settings. */
  onChange: (format: NumberFormatSpec | undefined) => void;
}

function change({ format = {}, onChange }: FormatProps, changes: NumberFormatSpec) {
  const next = patched(format, changes);
  onChange(Object.keys(next).length > 0 ? next : undefined);
}

export const FormatSelect = (props: FormatProps & { label: string }) => (
  <Select
    label={props.label}
    value={props.format ? (props.format.kind ?? 'Number') : ''}
    options={FORMATS}
    onChange={(kind) =>
      kind === ''
        ? props.onChange(undefined)
        : change(props, { kind, unit: kind === 'Money' ? 'USD' : undefined })
    }
  />
);

export const UnitInput = (props: FormatProps) => (
  <TextInput
    label={props.format?.kind === 'Money' ? 'Currency' : 'Unit'}
    maxLength={20}
    value={props.format?.unit}
    onChange={(unit) => change(props, { unit })}
  />
);

export function DecimalsSelect(props: FormatProps) {
  const digits = Array.from({ length: DECIMALS_MAX + 1 }, (_, i) => [i, String(i)]);
  return (
    <Labeled label="Decimals">
      <Select
        label="Decimals"
        value={String(props.format?.decimals ?? '')}
        options={{ '': 'Automatic', ...Object.fromEntries(digits) }}
        onChange={(text) => change(props, { decimals: text === '' ? undefined : Number(text) })}
      />
    </Labeled>
  );
}
