import type { ChartSpec, ChartType } from '../../api/types.ts';
import { dimensionColumn, measureColumn } from './columnLabels.ts';

export type Display = NonNullable<ChartSpec['display']>;
export type MeasureStyle = NonNullable<Display['measures']>[number];
type Chart = Pick<
  ChartSpec,
  'type' | 'encoding' | 'stacked' | 'horizontal' | 'display' | 'columns' | 'structuredQuery'
>;

const SERIES: ChartType[] = ['Bar', 'Line', 'Area', 'TimeSeries'];
const WITH_AXES: ChartType[] = [...SERIES, 'Histogram', 'HeatMap', 'Scatter', 'BoxPlot'];
const LABELED: ChartType[] = [...SERIES, 'Histogram', 'HeatMap', 'Scatter', 'RegionMap'];

/** Returns the columns that `display.measures` may name. */
function styledMeasures({ type, encoding = {} }: Chart): string[] {
  const { y = [], value, values = [], series = encoding.color } = encoding;
  if (type === 'PivotTable') return value ? [value, ...values] : values;
  if (type === 'Histogram' || (type === 'Scatter' && !series)) return y.slice(0, 1);
  return SERIES.includes(type) && !series ? y : [];
}

/** Returns the columns whose values `display.colors` may name. */
function coloredColumns({ type, encoding = {} }: Chart): string[] {
  const { x = '', y = [], value, series = encoding.color } = encoding;
  if (type === 'Pie' || (type === 'Bar' && !series && y.length === 1)) return [x];
  if (type === 'Sankey') return [x, ...y.slice(0, 1)];
  const colored = [...SERIES, 'Scatter', 'Treemap'].includes(type) || (type === 'PointMap' && !value);
  return colored && series ? [series] : [];
}

/** Whether `display.cellColors` may name a column. The columns of a table's SQL are not known here. */
export function hasCells(chart: Chart, column: string): boolean {
  const { type, columns = [], structuredQuery: { dimensions = [], measures = [] } = {} } = chart;
  if (type !== 'Table') return type === 'PivotTable' && styledMeasures(chart).includes(column);
  const outputs = [...dimensions.map(dimensionColumn), ...measures.map(measureColumn)];
  return [columns.map(({ name }) => name), outputs].every(
    (names) => names.length === 0 || names.includes(column),
  );
}

/** Describes the display options that apply to a chart. `DisplayRules` on the server rejects the others. */
export function displaySupport(chart: Chart) {
  const { type, encoding = {}, stacked, horizontal, display } = chart;
  const several = Boolean(encoding.series ?? encoding.color) || (encoding.y?.length ?? 0) > 1;
  const percent = several && (type === 'Area' || (type === 'Bar' && stacked === true));
  return {
    percent,
    labels: LABELED.includes(type),
    axes: WITH_AXES.includes(type),
    xRange: ['Line', 'Area', 'TimeSeries', 'Scatter'].includes(type),
    yRange: type !== 'HeatMap',
    measures: styledMeasures(chart),
    measureText: SERIES.includes(type) || type === 'PivotTable',
    measureColor: type !== 'PivotTable',
    measureMark: SERIES.includes(type) && !(percent && display?.percent) && !(type === 'Bar' && horizontal),
    colored: coloredColumns(chart),
    map: type === 'RegionMap',
    gauge: type === 'Gauge',
    cellColors: type === 'Table' || type === 'PivotTable',
  };
}

const isEmpty = (value: unknown) =>
  value === undefined ||
  value === false ||
  value === '' ||
  (typeof value === 'object' && Object.keys(value ?? {}).length === 0);

/** Removes the fields that are undefined, false or empty. Returns undefined if none is left. */
export function withoutEmpty<T extends object>(
  fields: { [K in keyof T]: T[K] | undefined | false },
): T | undefined {
  const entries = Object.entries(fields).filter(([, value]) => !isEmpty(value));
  return entries.length > 0 ? (Object.fromEntries(entries) as T) : undefined;
}

/** Returns the chart's display options without those that do not apply to its type and encoding. */
export function applicableDisplay(chart: Chart): Display | undefined {
  const { display } = chart;
  if (!display) return undefined;
  const support = displaySupport(chart);
  const styles = (display.measures ?? []).filter(({ column }) => support.measures.includes(column));
  const onSecondary = styles.filter(({ axis }) => axis === 'Secondary').length;
  const secondary = support.measureMark && onSecondary > 0 && onSecondary < support.measures.length;
  const measures = styles.flatMap(({ column, title, format, color, mark, axis }) => {
    const options = withoutEmpty<Omit<MeasureStyle, 'column'>>({
      title: support.measureText && title,
      format: support.measureText && format,
      color: support.measureColor && color,
      mark: support.measureMark && mark,
      axis: secondary && axis,
    });
    return options ? { column, ...options } : [];
  });
  const axis = ({ title, min, max }: Display['xAxis'] = {}, range = true) =>
    withoutEmpty<NonNullable<Display['xAxis']>>({ title, min: range && min, max: range && max });
  return withoutEmpty<Display>({
    percent: support.percent && display.percent,
    labels: support.labels && display.labels,
    xAxis: support.axes && axis(display.xAxis, support.xRange),
    yAxis: support.axes && axis(display.yAxis, support.yRange),
    secondaryAxis: secondary && axis(display.secondaryAxis),
    measures,
    colors: support.colored.length > 0 && display.colors,
    map: support.map && display.map,
    gauge:
      support.gauge &&
      withoutEmpty<NonNullable<Display['gauge']>>({
        target: !chart.encoding?.compare && display.gauge?.target,
        shape: !chart.encoding?.x && display.gauge?.shape,
      }),
    cellColors: display.cellColors?.filter(
      ({ column, rules, scale }) => hasCells(chart, column) && (scale || rules?.length),
    ),
  });
}
