import type { ChartSpec, Encoding, ResultColumn } from '../../api/types.ts';

/** What the encodings of a kind mean to a reader; those that are not named are not used. */
const ROLES: Partial<Record<ChartSpec['type'], Partial<Record<keyof Encoding, string>>>> = {
  BigNumber: { value: 'Figure', x: 'Trend along', y: 'Trend of', compare: 'Compared with' },
  HeatMap: { x: 'Across', y: 'Down', value: 'Colour' },
  Pie: { x: 'Slices', value: 'Size' },
  Scatter: { x: 'Across', y: 'Up', size: 'Size', series: 'Colour', label: 'Name' },
  Histogram: { x: 'Bins', y: 'Count' },
  BoxPlot: { x: 'Across', y: 'Five figures' },
  Calendar: { x: 'Days', value: 'Colour' },
  Funnel: { x: 'Steps', value: 'Size' },
  Treemap: { x: 'Areas', value: 'Size', series: 'In groups of' },
  Sankey: { x: 'From', y: 'To', value: 'Width' },
  PointMap: { x: 'Longitude', y: 'Latitude', size: 'Size', value: 'Colour', series: 'Group', label: 'Name' },
  RegionMap: { x: 'Countries', value: 'Colour' },
  PivotTable: { x: 'Columns', y: 'Rows', value: 'Cells', values: 'More cells' },
  Table: {},
};
const LINES: Partial<Record<keyof Encoding, string>> = {
  x: 'Across',
  y: 'Up',
  series: 'Split by',
  compare: 'Compared with',
};

/** As the resource allows. */
const LIMIT_MAX = 100_000;

interface ColumnsPanelProps {
  chart: ChartSpec;
  columns: ResultColumn[];
  onChange: (part: Partial<ChartSpec>) => void;
}

/** Which column of a statement's rows is drawn as what. */
export function ColumnsPanel({ chart, columns, onChange }: ColumnsPanelProps) {
  const roles = Object.entries(ROLES[chart.type] ?? LINES) as [keyof Encoding, string][];
  const encoding = chart.encoding ?? {};
  if (columns.length === 0) return null;
  const set = (role: keyof Encoding, names: string[]) => {
    const { [role]: _, ...rest } = encoding;
    // Other types only report `values` as not shown, and have no field to change them.
    if (chart.type !== 'PivotTable') delete (rest as Encoding).values;
    onChange({
      encoding:
        names.length > 0 ? { ...rest, [role]: role === 'y' || role === 'values' ? names : names[0] } : rest,
    });
  };
  return (
    <fieldset>
      <legend>Columns</legend>
      {roles.map(([role, title]) => {
        const value = encoding[role];
        const several =
          role === 'values' ||
          (role === 'y' && !['HeatMap', 'Histogram', 'BigNumber', 'Sankey', 'PointMap'].includes(chart.type));
        const chosen = Array.isArray(value) ? value : value ? [value] : [];
        // Several measures are several lines: one more choice for each that there is.
        const slots = several ? [...chosen, ''] : [chosen[0] ?? ''];
        return slots.map((name, i) => (
          <label key={`${role}-${name}`} className="slot">
            <span className="sm t2">{i === 0 ? title : 'and'}</span>
            <select
              className="field grow"
              value={name}
              onChange={(event) =>
                set(role, slots.map((n, at) => (at === i ? event.target.value : n)).filter(Boolean))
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
    </fieldset>
  );
}
