import type { ChartSpec, Encoding, ResultColumn } from '../../api/types.ts';

/**
 * The labels of the encoding channels (x, y, color and so on) of each chart type. A chart type does not use
 * the channels that its entry omits.
 */
const CHANNEL_LABELS: Partial<Record<ChartSpec['type'], Partial<Record<keyof Encoding, string>>>> = {
  BigNumber: { value: 'Value', x: 'Trend axis', y: 'Trend value', compare: 'Compare with' },
  Gauge: { value: 'Value', compare: 'Target', x: 'Bar for each' },
  HeatMap: { x: 'X axis', y: 'Y axis', value: 'Color' },
  Pie: { x: 'Slices', value: 'Size' },
  Scatter: { x: 'X axis', y: 'Y axis', size: 'Size', series: 'Color', label: 'Label' },
  Histogram: { x: 'Bins', y: 'Count' },
  BoxPlot: { x: 'X axis', y: 'Five-number summary' },
  Calendar: { x: 'Date', value: 'Color' },
  Funnel: { x: 'Steps', value: 'Size' },
  Treemap: { x: 'Category', value: 'Size', series: 'Group by' },
  Sankey: { x: 'Source', y: 'Target', value: 'Width' },
  PointMap: { x: 'Longitude', y: 'Latitude', size: 'Size', value: 'Color', series: 'Group', label: 'Label' },
  RegionMap: { x: 'Region', value: 'Color' },
  PivotTable: { y: 'Rows', x: 'Columns', columns: 'Nested columns', value: 'Values', values: 'More values' },
  Table: {},
};
const DEFAULT_CHANNEL_LABELS: Partial<Record<keyof Encoding, string>> = {
  x: 'X axis',
  y: 'Y axis',
  series: 'Split by',
  compare: 'Compare with',
};
/** The channels whose value is a list of columns. */
const LISTS: (keyof Encoding)[] = ['y', 'values', 'columns'];
const SINGLE_Y: ChartSpec['type'][] = ['HeatMap', 'Histogram', 'BigNumber', 'Sankey', 'PointMap'];

/** The largest `limit` that the Dashboard resource accepts. */
export const LIMIT_MAX = 100_000;

interface ColumnsPanelProps {
  chart: ChartSpec;
  columns: ResultColumn[];
  onChange: (part: Partial<ChartSpec>) => void;
}

/** Maps the result columns of a query to encoding channels. */
export function ColumnsPanel({ chart, columns, onChange }: ColumnsPanelProps) {
  const channels = Object.entries(CHANNEL_LABELS[chart.type] ?? DEFAULT_CHANNEL_LABELS) as [
    keyof Encoding,
    string,
  ][];
  const encoding = chart.encoding ?? {};
  if (columns.length === 0) return null;
  const set = (channel: keyof Encoding, names: string[]) => {
    const { [channel]: _, ...rest } = encoding;
    // Only pivot tables have a field for editing `values`. Other chart types use it only to report columns as
    // not shown, so drop it when the user edits the encoding.
    if (chart.type !== 'PivotTable') delete (rest as Encoding).values;
    onChange({
      encoding: names.length > 0 ? { ...rest, [channel]: LISTS.includes(channel) ? names : names[0] } : rest,
    });
  };
  return (
    <fieldset>
      <legend>Encoding</legend>
      {channels.map(([channel, title]) => {
        const value = encoding[channel];
        const several = LISTS.includes(channel) && !(channel === 'y' && SINGLE_Y.includes(chart.type));
        const chosen = Array.isArray(value) ? value : value ? [value] : [];
        // A channel that takes several columns gets one extra, empty selector for adding the next.
        const slots = several ? [...chosen, ''] : [chosen[0] ?? ''];
        return slots.map((name, i) => (
          <label key={`${channel}-${name}`} className="slot">
            <span className="sm t2">{i === 0 ? title : 'and'}</span>
            <select
              className="field grow"
              value={name}
              onChange={(event) =>
                set(channel, slots.map((n, at) => (at === i ? event.target.value : n)).filter(Boolean))
              }
            >
              <option value="">{i === 0 ? 'none' : 'no more'}</option>
              {columns.map((column) => (
                <option key={column.name}>{column.name}</option>
              ))}
            </select>
          </label>
        ));
      })}
      {!chart.structuredQuery && (
        <label className="slot">
          <span className="sm t2">Limit</span>
          <input
            className="field grow"
            type="number"
            min={1}
            max={LIMIT_MAX}
            placeholder="all"
            value={chart.limit ?? ''}
            onChange={(event) => {
              const limit = Math.min(Math.floor(Number(event.target.value)), LIMIT_MAX);
              onChange({ limit: limit >= 1 ? limit : undefined } as Partial<ChartSpec>);
            }}
          />
        </label>
      )}
    </fieldset>
  );
}
