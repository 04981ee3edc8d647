import type { ChartSpec, FilterSpec, ResultColumn } from '../../api/types.ts';
import { columnAt, isNumber, type RenderSpec } from '../charts/data.ts';
import { applicableDisplay, type Display, displaySupport } from '../charts/display.ts';
import { AxisOptions } from './options/AxisOptions.tsx';
import { CellColorOptions } from './options/CellColorOptions.tsx';
import { CrossFilterField } from './options/CrossFilterField.tsx';
import { FormatFields } from './options/FormatFields.tsx';
import { CheckField, NumberField, OptionSection, TextField } from './options/fields.tsx';
import { GaugeFields } from './options/GaugeFields.tsx';
import { MapField } from './options/MapField.tsx';
import { MeasureOptions } from './options/MeasureOptions.tsx';
import { ValueColors } from './options/ValueColors.tsx';
import './options/options.css';

const HAS_THRESHOLD = ['Bar', 'Histogram'];

type Changes<T> = { [K in keyof T]?: T[K] | undefined };

interface OptionsPanelProps {
  chart: RenderSpec;
  columns: ResultColumn[];
  /** The rows of the preview, whose values can be given colors. */
  rows?: unknown[][] | undefined;
  filters: FilterSpec[];
  /** Receives the changed fields. An undefined field is to be removed. */
  onChange: (part: Partial<ChartSpec>) => void;
}

/** Edits the appearance of a chart. It offers only the options that apply to the chart's type and encoding. */
export function OptionsPanel({ chart, columns, rows = [], filters, onChange }: OptionsPanelProps) {
  const support = displaySupport(chart);
  const display = chart.display ?? {};
  const data = { columns, rows };
  const change = (part: Changes<ChartSpec>) => onChange(part as Partial<ChartSpec>);
  const set = (part: Changes<Display>) =>
    change({ display: applicableDisplay({ ...chart, display: { ...display, ...part } as Display }) });
  const { xAxis, yAxis, secondaryAxis } = display;
  const numericX =
    isNumber(data, columnAt(data, chart.encoding?.x)) || (xAxis?.min ?? xAxis?.max) !== undefined;
  return (
    <fieldset>
      <legend>Appearance</legend>
      <TextField label="Subtitle" value={chart.subtitle} onChange={(subtitle) => change({ subtitle })} />
      {support.map && <MapField value={display.map} onChange={(map) => set({ map })} />}
      {support.gauge && <GaugeFields chart={chart} onChange={(gauge) => set({ gauge })} />}
      <FormatFields format={chart.format} onChange={(format) => change({ format })} />
      {support.labels && (
        <CheckField label="Data labels" value={display.labels} onChange={(labels) => set({ labels })} />
      )}
      {support.percent && (
        <CheckField label="Stack to 100%" value={display.percent} onChange={(percent) => set({ percent })} />
      )}
      {HAS_THRESHOLD.includes(chart.type) && (
        <NumberField
          label="Threshold"
          placeholder="none"
          value={chart.threshold}
          onChange={(threshold) => change({ threshold })}
        />
      )}
      {filters.length > 0 && chart.type !== 'BigNumber' && (
        <CrossFilterField
          value={chart.crossFilter}
          columns={columns}
          filters={filters}
          onChange={(crossFilter) => change({ crossFilter })}
        />
      )}
      {support.measures.length > 0 && (
        <OptionSection title="Series">
          {support.measures.map((column) => (
            <MeasureOptions
              key={column}
              chart={chart}
              column={column}
              onChange={(measures) => set({ measures })}
            />
          ))}
        </OptionSection>
      )}
      {support.colored.length > 0 && (
        <OptionSection title="Colors">
          <ValueColors chart={chart} data={data} onChange={(colors) => set({ colors })} />
        </OptionSection>
      )}
      {support.cellColors && (
        <OptionSection title="Conditional colors">
          <CellColorOptions chart={chart} data={data} onChange={(cellColors) => set({ cellColors })} />
        </OptionSection>
      )}
      {support.axes && (
        <OptionSection title="Axes">
          <AxisOptions
            name="X axis"
            axis={xAxis}
            numeric={support.xRange && numericX}
            onChange={(axis) => set({ xAxis: axis })}
          />
          <AxisOptions
            name="Y axis"
            axis={yAxis}
            numeric={support.yRange}
            onChange={(axis) => set({ yAxis: axis })}
          />
          {display.measures?.some(({ axis }) => axis === 'Secondary') && (
            <AxisOptions
              name="Secondary axis"
              axis={secondaryAxis}
              numeric
              onChange={(axis) => set({ secondaryAxis: axis })}
            />
          )}
        </OptionSection>
      )}
    </fieldset>
  );
}
