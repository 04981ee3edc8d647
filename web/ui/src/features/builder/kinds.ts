import type { ChartSpec, ChartType, Encoding, ResultColumn } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import { applicableDisplay } from '../charts/display.ts';
import type { Aggregate } from '../structured-query/fields.ts';
import { isRegion, LATITUDE, LONGITUDE } from './geography.ts';

/** The columns of a result, classified by their role in a chart. */
export interface ResultShape {
  /** Dimensions: strings, timestamps, booleans, and numbers that the query groups by. */
  groups: ResultColumn[];
  numbers: ResultColumn[];
  /**
   * Whether the user chose the numeric columns as measures. If so, the chart shows a notice for each measure
   * that it omits.
   */
  measured?: boolean;
  /** The numeric column that holds the values of the previous period. */
  previous?: string | undefined;
}

/** The columns with which a result marks its totals, Other and incomplete periods. */
const MARKERS = ['_grouping', '_incomplete', '_begins'];

export const isDrawn = (column: ResultColumn) => !MARKERS.includes(column.name);

/** Classifies columns. `grouped` names the dimensions; by default, all non-numeric columns are dimensions. */
export function shapeOf(columns: ResultColumn[], grouped?: string[]): ResultShape {
  const isGroup = (c: ResultColumn) => (grouped ? grouped.includes(c.name) : typeKind(c.type) !== 'number');
  return {
    groups: columns.filter((c) => isGroup(c) && isDrawn(c)),
    numbers: columns.filter((c) => !isGroup(c) && typeKind(c.type) === 'number'),
    ...(grouped && { measured: true }),
  };
}

const isTime = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'time';
const isNumber = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'number';
const isText = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'text';

/** The chart properties that are determined by the chart kind. */
export type ChartAppearance = Pick<ChartSpec, 'type' | 'encoding' | 'horizontal' | 'stacked' | 'display'>;

/** An entry in the builder's chart type picker. */
export interface ChartKind {
  name: string;
  type: ChartType;
  /** The properties that distinguish kinds with the same chart type, such as Bar and Stacked bar. */
  is?: { horizontal?: boolean; stacked?: boolean; percent?: boolean; withLine?: boolean };
  /** The required columns, as shown to the user when the kind is unavailable. */
  requires: string;
  fits: (shape: ResultShape) => boolean;
  encode: (shape: ResultShape) => Encoding;
  /** The aggregates of one column that this kind requires; added to a structured query automatically. */
  measures?: Aggregate[];
}

const BOX: Aggregate[] = ['Min', 'P25', 'Median', 'P75', 'Max'];

const named = (column: ResultColumn | undefined) => column?.name ?? '';
const names = (columns: ResultColumn[]) => columns.map(named);

/** Encodes the first group as x, the numbers as y, and an optional second group as the series. */
const xy = ({ groups, numbers }: ResultShape): Encoding => {
  const [x, series] = groups;
  return series
    ? { x: named(x), y: names(numbers.slice(0, 1)), series: series.name }
    : { x: named(x), y: names(numbers) };
};
const grid = ({ groups: [x, y], numbers: [value] }: ResultShape): Encoding => ({
  x: named(x),
  y: [named(y)],
  value: named(value),
});

/**
 * Encodes the first group as the categories, the first number as their size, and an optional second group as
 * the series.
 */
const sized = ({ groups: [x, series], numbers: [value] }: ResultShape): Encoding => ({
  x: named(x),
  value: named(value),
  ...(series && { series: series.name }),
});

const slices = (shape: ResultShape): Encoding => sized({ ...shape, groups: shape.groups.slice(0, 1) });

/** Separates the coordinate columns from the rest; null unless both coordinates are present. */
function splitCoordinates({ groups, numbers }: ResultShape) {
  const all = [...groups, ...numbers].filter(isNumber);
  const lat = all.find((column) => LATITUDE.test(column.name));
  const lon = all.find((column) => LONGITUDE.test(column.name));
  const rest = (columns: ResultColumn[]) => columns.filter((column) => column !== lat && column !== lon);
  return lat && lon ? { lat, lon, groups: rest(groups), numbers: rest(numbers) } : null;
}

/** Encodes map points, sized by the first number and labeled by the first group. */
function points(shape: ResultShape): Encoding {
  const at = splitCoordinates(shape);
  if (!at) return {};
  const [size] = at.numbers;
  const [label] = at.groups;
  return {
    x: at.lon.name,
    y: [at.lat.name],
    ...(size && { size: size.name }),
    ...(label && { label: label.name }),
  };
}

const ONE_GROUP = 'a dimension and a measure';
const TWO_GROUPS = 'two dimensions and a measure';
const STACK = 'two dimensions, or a dimension and two measures';
const oneGroup = ({ groups, numbers }: ResultShape) => groups.length > 0 && numbers.length > 0;
const twoGroups = ({ groups, numbers }: ResultShape) => groups.length > 1 && numbers.length > 0;
const stacks = (shape: ResultShape) => twoGroups(shape) || (oneGroup(shape) && shape.numbers.length > 1);

export const KINDS: ChartKind[] = [
  {
    name: 'Number',
    type: 'BigNumber',
    requires: 'a measure',
    fits: ({ numbers }) => numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      value: named(numbers[0]),
      ...(isTime(groups[0]) && { x: named(groups[0]), y: [named(numbers[0])] }),
    }),
  },
  {
    name: 'Gauge',
    type: 'Gauge',
    requires: 'a measure, and at most one dimension',
    fits: ({ groups, numbers }) => numbers.length > 0 && groups.length <= 1,
    encode: ({ groups: [x], numbers: [value, target] }) => ({
      value: named(value),
      ...(target && { compare: target.name }),
      ...(x && { x: x.name }),
    }),
  },
  { name: 'Line', type: 'Line', requires: ONE_GROUP, fits: oneGroup, encode: xy },
  { name: 'Area', type: 'Area', requires: ONE_GROUP, fits: oneGroup, encode: xy },
  { name: 'Bar', type: 'Bar', requires: ONE_GROUP, fits: oneGroup, encode: xy },
  {
    name: 'Stacked bar',
    type: 'Bar',
    is: { stacked: true },
    requires: STACK,
    fits: stacks,
    encode: xy,
  },
  {
    name: '100% bar',
    type: 'Bar',
    is: { stacked: true, percent: true },
    requires: STACK,
    fits: stacks,
    encode: xy,
  },
  {
    name: 'Bar and line',
    type: 'Bar',
    is: { withLine: true },
    requires: 'a dimension and two measures',
    fits: (shape) => oneGroup(shape) && shape.numbers.length > 1,
    encode: (shape) => xy({ ...shape, groups: shape.groups.slice(0, 1) }),
  },
  {
    name: 'Ranking',
    type: 'Bar',
    is: { horizontal: true },
    requires: ONE_GROUP,
    fits: oneGroup,
    encode: xy,
  },
  { name: 'Pie', type: 'Pie', requires: ONE_GROUP, fits: oneGroup, encode: slices },
  {
    name: 'Histogram',
    type: 'Histogram',
    requires: 'a numeric dimension and a count',
    fits: ({ groups, numbers }) => isNumber(groups[0]) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: [named(numbers[0])] }),
  },
  { name: 'Heat map', type: 'HeatMap', requires: TWO_GROUPS, fits: twoGroups, encode: grid },
  {
    name: 'Scatter',
    type: 'Scatter',
    requires: 'two measures',
    fits: ({ numbers }) => numbers.length > 1,
    encode: ({ groups, numbers: [x, y, size] }) => ({
      x: named(x),
      y: [named(y)],
      ...(size && { size: size.name }),
      ...(groups[0] && { label: groups[0].name }),
    }),
  },
  {
    name: 'Box plot',
    type: 'BoxPlot',
    requires: 'a dimension and a numeric column',
    fits: ({ groups, numbers }) => groups.length > 0 && numbers.length === BOX.length,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: names(numbers) }),
    measures: BOX,
  },
  {
    name: 'Calendar',
    type: 'Calendar',
    requires: 'a date and a measure',
    fits: (shape) => oneGroup(shape) && shape.groups.some(isTime),
    encode: ({ groups, numbers }) => ({ x: named(groups.find(isTime)), value: named(numbers[0]) }),
  },
  { name: 'Funnel', type: 'Funnel', requires: ONE_GROUP, fits: oneGroup, encode: slices },
  { name: 'Treemap', type: 'Treemap', requires: ONE_GROUP, fits: oneGroup, encode: sized },
  { name: 'Sankey', type: 'Sankey', requires: TWO_GROUPS, fits: twoGroups, encode: grid },
  {
    name: 'Region map',
    type: 'RegionMap',
    requires: 'countries, states or provinces, and a measure',
    fits: ({ groups, numbers }) => groups.some(isText) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      x: named(groups.find((column) => isRegion(column.name)) ?? groups.find(isText)),
      value: named(numbers[0]),
    }),
  },
  {
    name: 'Point map',
    type: 'PointMap',
    requires: 'columns named latitude and longitude',
    fits: (shape) => splitCoordinates(shape) !== null,
    encode: points,
  },
  {
    name: 'Pivot table',
    type: 'PivotTable',
    requires: ONE_GROUP,
    fits: oneGroup,
    encode: ({ groups, numbers }) => ({
      ...(groups.length > 1 ? { x: named(groups[0]), y: names(groups.slice(1)) } : { y: names(groups) }),
      value: named(numbers[0]),
    }),
  },
  { name: 'Table', type: 'Table', requires: 'a column', fits: () => true, encode: () => ({}) },
];

export const kindNamed = (name: string) => KINDS.find((kind) => kind.name === name) as ChartKind;

/** Returns the kind that matches the properties of a chart. */
export function kindOf({ type, horizontal, stacked, display }: ChartAppearance): ChartKind | undefined {
  if (type !== 'Bar') return KINDS.find((kind) => kind.type === (type === 'TimeSeries' ? 'Line' : type));
  if (horizontal) return kindNamed('Ranking');
  if (stacked) return kindNamed(display?.percent ? '100% bar' : 'Stacked bar');
  return kindNamed(display?.measures?.some(({ mark }) => mark === 'Line') ? 'Bar and line' : 'Bar');
}

/** Returns the kind that best suits a result. */
export function suggestKind(shape: ResultShape, cycles = false): ChartKind {
  const { groups, numbers } = shape;
  if (splitCoordinates(shape)) return kindNamed('Point map');
  if (numbers.length === 0) return kindNamed('Table');
  if (groups.length === 1 && isRegion(named(groups[0])) && isText(groups[0])) return kindNamed('Region map');
  if (groups.length === 0)
    return kindNamed(
      numbers.length === (shape.previous ? 2 : 1) || numbers.length === 1 ? 'Number' : 'Scatter',
    );
  if (groups.length > 2) return kindNamed('Table');
  if (groups.length === 2 && (cycles || !groups.some(isTime))) return kindNamed('Heat map');
  if (groups.some(isTime)) return kindNamed('Line');
  if (isNumber(groups[0])) return kindNamed('Histogram');
  return kindNamed('Ranking');
}

/** The most `encoding.values` that the Dashboard resource accepts. */
const VALUES_MAX = 20;

/** The names of the columns that an encoding does not use. */
export function unencoded(columns: ResultColumn[], encoding: Encoding): string[] {
  const used = Object.values(encoding).flat();
  return names(columns).filter((name) => !used.includes(name));
}

/** The chart types that draw the previous period as a comparison instead of as another measure. */
const COMPARING: ChartType[] = ['Line', 'Area', 'BigNumber'];

function encodingOf(kind: ChartKind, shape: ResultShape): Encoding {
  const groups = [...shape.groups];
  // A time column goes on the x axis, even if it is the second group.
  if (!isTime(groups[0]) && groups.length === 2 && isTime(groups[1])) groups.reverse();
  const current = shape.numbers.filter(({ name }) => name !== shape.previous);
  const compares =
    COMPARING.includes(kind.type) && groups.length <= 1 && shape.previous && current.length > 0;
  const encoding = compares
    ? { ...kind.encode({ ...shape, numbers: current }), compare: shape.previous }
    : kind.encode({ ...shape, groups });
  const values = kind.type === 'Table' ? [] : unencoded(shape.numbers, encoding).slice(0, VALUES_MAX);
  return values.length > 0 && (shape.measured || kind.type === 'PivotTable')
    ? { ...encoding, values }
    : encoding;
}

/** Sets the display options that distinguish the kinds of bar chart, and retains all others. */
function displayOf({ type, is }: ChartKind, { y = [] }: Encoding, display: ChartSpec['display'] = {}) {
  if (type !== 'Bar') return display;
  const { percent: _, measures = [], ...rest } = display;
  const hasLine = measures.some(({ column, mark }) => mark === 'Line' && y.includes(column));
  const column = y.at(-1) ?? '';
  const line = {
    ...measures.find((m) => m.column === column),
    column,
    mark: 'Line',
    axis: 'Secondary',
  } as const;
  const withLine = hasLine ? measures : [...measures.filter((m) => m.column !== column), line];
  const barsOnly = measures.map((m) => (m.mark === 'Line' ? { ...m, mark: undefined, axis: undefined } : m));
  return { ...rest, ...(is?.percent && { percent: true }), measures: is?.withLine ? withLine : barsOnly };
}

/** Returns the chart properties that render a result as `kind`, with the options of `display` that still apply. */
export function appearanceOf(
  kind: ChartKind,
  shape: ResultShape,
  display?: ChartSpec['display'],
): ChartAppearance {
  const encoding = encodingOf(kind, shape);
  const appearance = {
    type: kind.type,
    encoding,
    horizontal: kind.is?.horizontal ?? false,
    stacked: kind.is?.stacked ?? kind.type === 'Area',
  };
  const chart = { name: '', ...appearance, display: displayOf(kind, encoding, display) };
  return { ...appearance, display: applicableDisplay(chart) };
}
