import type { ChartSpec } from '../../../api/types.ts';
import { columnAt, labelOf, type ResultData } from '../../charts/data.ts';
import { type Display, displaySupport } from '../../charts/display.ts';
import { initialState, resultOf } from '../../charts/planRows.ts';
import { storedLabel } from '../../charts/storedLabels.ts';
import { ColorField } from './fields.tsx';

/** The most values of the result that are listed. No chart shows more bars or series. */
const VALUES_MAX = 60;

interface ValueColorsProps {
  chart: ChartSpec;
  data: ResultData;
  onChange: (colors: NonNullable<Display['colors']>) => void;
}

/** Edits the colors of the values in the result, and of those that already have one. */
export function ValueColors({ chart, data, onChange }: ValueColorsProps) {
  const colors = chart.display?.colors ?? [];
  const shown = resultOf(initialState(chart, data));
  const columns = displaySupport(chart).colored.map((name) => columnAt(shown, name));
  const labels = [
    ...new Set(
      shown.rows.flatMap((row) => columns.map((at) => storedLabel(shown, at, labelOf(shown, row, at)))),
    ),
  ];
  const listed = [...new Set([...labels.slice(0, VALUES_MAX), ...colors.map(({ value }) => value)])];
  if (listed.length === 0) return <p className="sm mut">The result has no values.</p>;
  return (
    <>
      {listed.map((value) => (
        <ColorField
          key={value}
          label={value}
          value={colors.find((entry) => entry.value === value)?.color}
          onChange={(color) =>
            onChange([
              ...colors.filter((entry) => entry.value !== value),
              ...(color ? [{ value, color }] : []),
            ])
          }
        />
      ))}
      {labels.length > VALUES_MAX && (
        <p className="sm mut">{`The first ${VALUES_MAX} of ${labels.length} values.`}</p>
      )}
    </>
  );
}
