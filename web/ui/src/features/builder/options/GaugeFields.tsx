import type { ChartSpec } from '../../../api/types.ts';
import type { Display } from '../../charts/display.ts';
import { NumberField, SelectField } from './fields.tsx';

type Gauge = NonNullable<Display['gauge']>;

/** Edits the constant target and the shape of a gauge. */
export function GaugeFields({ chart, onChange }: { chart: ChartSpec; onChange: (gauge: Gauge) => void }) {
  const gauge = chart.display?.gauge ?? {};
  const change = (part: { [K in keyof Gauge]: Gauge[K] | undefined }) =>
    onChange({ ...gauge, ...part } as Gauge);
  const { compare, x } = chart.encoding ?? {};
  return (
    <>
      {!compare && (
        <NumberField
          label="Target"
          placeholder="required"
          value={gauge.target}
          onChange={(target) => change({ target })}
        />
      )}
      {!compare && (gauge.target ?? 0) <= 0 && (
        <p className="sm bad" role="alert">
          Enter a target above zero (1 for 100%), or add a second measure as the target.
        </p>
      )}
      {!x && (
        <SelectField
          label="Shape"
          value={gauge.shape === 'Bar' ? 'Bar' : undefined}
          onChange={(shape) => change({ shape })}
        >
          <option value="">Arc</option>
          <option value="Bar">Progress bar</option>
        </SelectField>
      )}
    </>
  );
}
