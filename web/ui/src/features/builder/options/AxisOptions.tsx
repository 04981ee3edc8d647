import { withoutEmpty } from '../../charts/display.ts';
import type { AxisOptions as Axis } from '../../charts/option.ts';
import { NumberField, TextField } from './fields.tsx';

interface AxisOptionsProps {
  name: string;
  axis: Axis | undefined;
  /** Whether the axis is numeric, and so has a range. */
  numeric: boolean;
  onChange: (axis: Axis | undefined) => void;
}

/** Edits the title and range of an axis. */
export function AxisOptions({ name, axis = {}, numeric, onChange }: AxisOptionsProps) {
  const change = (part: { [K in keyof Axis]: Axis[K] | undefined }) =>
    onChange(withoutEmpty<Axis>({ ...axis, ...part }));
  const { title, min, max } = axis;
  return (
    <fieldset>
      <legend>{name}</legend>
      <TextField label="Title" value={title} onChange={(value) => change({ title: value })} />
      {numeric && (
        <>
          <NumberField
            label="Minimum"
            placeholder="automatic"
            value={min}
            onChange={(value) => change({ min: value })}
          />
          <NumberField
            label="Maximum"
            placeholder="automatic"
            value={max}
            onChange={(value) => change({ max: value })}
          />
        </>
      )}
      {(min ?? -Infinity) >= (max ?? Infinity) && (
        <p className="sm bad" role="alert">
          The minimum must be less than the maximum.
        </p>
      )}
    </fieldset>
  );
}
