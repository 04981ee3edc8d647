import { useEffect, useMemo, useState } from 'react';
import type { ChartSpec, ChartType, ResultColumn } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import { Download } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { ChartView } from '../charts/ChartView.tsx';
import type { ResultData } from '../charts/data.ts';
import type { RunResult } from './runs.ts';

const TYPES: ChartType[] = ['TimeSeries', 'Line', 'Area', 'Bar', 'Histogram', 'Scatter', 'Pie'];
const POINTS_MAX = 5000;
const IMAGE_FORMATS = ['PNG', 'SVG'] as const;

/** Saves the chart as an image. The export code is loaded on first use. */
const save = async (type: (typeof IMAGE_FORMATS)[number], chart: ChartSpec, data: ResultData) =>
  (await import('../charts/download.ts')).saveChart(type, chart, data);

/** Suggests a chart: a line for a time column, bars for a category, a scatter plot for two numbers. */
export function suggestChart(columns: ResultColumn[]): { type: ChartType; x: string; y: string } | null {
  const numbers = columns.filter((c) => typeKind(c.type) === 'number');
  const time = columns.find((c) => typeKind(c.type) === 'time');
  const category = columns.find((c) => ['text', 'boolean'].includes(typeKind(c.type)));
  const [first, second] = numbers;
  if (!first) return null;
  if (time) return { type: 'TimeSeries', x: time.name, y: first.name };
  if (category) return { type: 'Bar', x: category.name, y: first.name };
  return second
    ? { type: 'Scatter', x: first.name, y: second.name }
    : { type: 'Histogram', x: first.name, y: first.name };
}

const chartOf = ({ type, x, y }: NonNullable<ReturnType<typeof suggestChart>>): ChartSpec => ({
  name: 'chart',
  title: `${y} by ${x}`,
  type,
  encoding: { x, y: [y], ...(type === 'Pie' && { value: y }) },
});

interface QuickChartProps {
  result: RunResult;
  /** Called with the chart that is displayed. */
  onChartChange: (chart: ChartSpec | null) => void;
}

/** A chart of the current result, with selectors for its type and axes. */
export function QuickChart({ result, onChartChange }: QuickChartProps) {
  const [choice, setChoice] = useState(() => suggestChart(result.columns));
  const spec = useMemo(() => choice && chartOf(choice), [choice]);
  useEffect(() => onChartChange(spec), [spec, onChartChange]);
  if (!choice || !spec) return <p className="note mut">A chart requires a numeric column.</p>;
  const rows = result.rows.slice(0, POINTS_MAX);
  const cut = result.status.stats.truncated;
  const data = {
    columns: result.columns,
    rows,
    truncated: cut || result.rowCount > rows.length,
    totalRows: cut ? null : result.rowCount,
  };
  const names = result.columns.map((c) => c.name);
  const numbers = result.columns.filter((c) => typeKind(c.type) === 'number').map((c) => c.name);
  const select = (label: string, value: string, options: string[], change: (value: string) => void) => (
    <label className="row sm">
      <span className="mut">{label}</span>
      <select className="field" value={value} onChange={(event) => change(event.target.value)}>
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
    </label>
  );
  return (
    <div className="quick-chart">
      <div className="row quick-bar">
        {select('Type', choice.type, TYPES, (type) => setChoice({ ...choice, type: type as ChartType }))}
        {select('X axis', choice.x, names, (x) => setChoice({ ...choice, x }))}
        {select('Y axis', choice.y, numbers, (y) => setChoice({ ...choice, y }))}
        <Menu
          label="Download the chart"
          button={<Download size={14} aria-hidden="true" />}
          buttonClass="btn ghost small icon"
          items={IMAGE_FORMATS.map((type) => ({ label: type, run: () => void save(type, spec, data) }))}
        />
      </div>
      <div className="quick-canvas">
        <ChartView spec={spec} data={data} />
      </div>
    </div>
  );
}
