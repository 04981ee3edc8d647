import { humanize } from '../../../ui/labels.ts';
import { columnLabels } from '../../charts/columnLabels.ts';
import type { RenderSpec } from '../../charts/data.ts';
import { displaySupport, type MeasureStyle } from '../../charts/display.ts';
import { FormatFields } from './FormatFields.tsx';
import { ColorField, SelectField, TextField } from './fields.tsx';

interface MeasureOptionsProps {
  chart: RenderSpec;
  column: string;
  onChange: (measures: MeasureStyle[]) => void;
}

/** Edits the title, mark, axis, color and format of one measure. */
export function MeasureOptions({ chart, column, onChange }: MeasureOptionsProps) {
  const support = displaySupport(chart);
  const styles = chart.display?.measures ?? [];
  const styleOf = (name: string): MeasureStyle =>
    styles.find((style) => style.column === name) ?? { column: name };
  const style = styleOf(column);
  const change = (part: { [K in keyof MeasureStyle]?: MeasureStyle[K] | undefined }) =>
    onChange(
      support.measures.map((name) =>
        name === column ? ({ ...style, ...part } as MeasureStyle) : styleOf(name),
      ),
    );
  const labels = new Map(Object.entries(columnLabels({ ...chart, display: {} }, chart.titles)));
  const several = support.measures.length > 1;
  const lastOnPrimary = support.measures.every(
    (name) => name === column || styleOf(name).axis === 'Secondary',
  );
  return (
    <fieldset>
      <legend>{labels.get(column) ?? humanize(column)}</legend>
      {support.measureText && (
        <TextField label="Title" value={style.title} onChange={(title) => change({ title })} />
      )}
      {support.measureMark && (
        <SelectField label="Show as" value={style.mark} onChange={(mark) => change({ mark })}>
          <option value="">Automatic</option>
          <option value="Bar">Bars</option>
          <option value="Line">Line</option>
        </SelectField>
      )}
      {support.measureMark && several && (
        <SelectField
          label="Axis"
          value={style.axis === 'Secondary' ? style.axis : undefined}
          onChange={(axis) => change({ axis })}
        >
          <option value="">Primary (left)</option>
          <option value="Secondary" disabled={lastOnPrimary}>
            Secondary (right)
          </option>
        </SelectField>
      )}
      {support.measureColor && (
        <ColorField label="Color" value={style.color} onChange={(color) => change({ color })} />
      )}
      {support.measureText && (several || style.format) && (
        <FormatFields format={style.format} onChange={(format) => change({ format })} />
      )}
    </fieldset>
  );
}
