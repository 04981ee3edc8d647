import type { ChartSpec, ChartType, Encoding, ResultColumn } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import type { Aggregate } from './builderQuery.ts';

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
}

/** Classifies columns. `grouped` names the dimensions; by default, all non-numeric columns are dimensions. */
export function shapeOf(columns: ResultColumn[], grouped?: string[]): ResultShape {
  const isGroup = (c: ResultColumn) => (grouped ? grouped.includes(c.name) : typeKind(c.type) !== 'number');
  return {
    groups: columns.filter(isGroup),
    numbers: columns.filter((c) => !isGroup(c) && typeKind(c.type) === 'number'),
    ...(grouped && { measured: true }),
  };
}

const isTime = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'time';
const isNumber = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'number';
const isText = (column: ResultColumn | undefined) => typeKind(column?.type ?? '') === 'text';

/** The chart properties that are determined by the chart kind. */
export type ChartAppearance = Pick<ChartSpec, 'type' | 'encoding' | 'horizontal' | 'stacked'>;

/** An entry in the builder's chart type picker. */
export interface ChartKind {
  name: string;
  type: ChartType;
  /** The properties that distinguish kinds with the same chart type, such as Bar and Stacked bar. */
  is?: Pick<ChartSpec, 'horizontal' | 'stacked'>;
  /** The required columns, as shown to the user when the kind is unavailable. */
  requires: string;
  fits: (shape: ResultShape) => boolean;
  encode: (shape: ResultShape) => Encoding;
  /** The aggregates of one column that this kind requires; added to a builder query automatically. */
  measures?: Aggregate[];
}

const BOX: Aggregate[] = ['min', 'p25', 'median', 'p75', 'max'];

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

const LATITUDE = /^(.*_)?lat(itude)?$/i;
const LONGITUDE = /^(.*_)?(lon|lng|long|longitude)$/i;
const COUNTRY = /^(.*_)?(country|nation)(_(code|name|iso\d?))?$/i;

/** Whether a column name denotes a latitude or longitude. */
export const isCoordinate = (name: string) => LATITUDE.test(name) || LONGITUDE.test(name);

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

const ONE_GROUP = 'one group and a number';
const oneGroup = ({ groups, numbers }: ResultShape) => groups.length > 0 && numbers.length > 0;
const twoGroups = ({ groups, numbers }: ResultShape) => groups.length > 1 && numbers.length > 0;

export const KINDS: ChartKind[] = [
  {
    name: 'Number',
    type: 'BigNumber',
    requires: 'a number',
    fits: ({ numbers }) => numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      value: named(numbers[0]),
      ...(isTime(groups[0]) && { x: named(groups[0]), y: [named(numbers[0])] }),
    }),
  },
  {
    name: 'Line',
    type: 'Line',
    requires: ONE_GROUP,
    fits: oneGroup,
    encode: xy,
  },
  {
    name: 'Area',
    type: 'Area',
    requires: ONE_GROUP,
    fits: oneGroup,
    encode: xy,
  },
  { name: 'Bar', type: 'Bar', requires: ONE_GROUP, fits: oneGroup, encode: xy },
  {
    name: 'Stacked bar',
    type: 'Bar',
    is: { stacked: true },
    requires: 'two groups, or one group and two numbers',
    fits: (shape) => twoGroups(shape) || (oneGroup(shape) && shape.numbers.length > 1),
    encode: xy,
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
    requires: 'a numeric group and a count',
    fits: ({ groups, numbers }) => isNumber(groups[0]) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: [named(numbers[0])] }),
  },
  { name: 'Heat map', type: 'HeatMap', requires: 'two groups and a number', fits: twoGroups, encode: grid },
  {
    name: 'Scatter',
    type: 'Scatter',
    requires: 'two numbers',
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
    requires: 'one group and a numeric column',
    fits: ({ groups, numbers }) => groups.length > 0 && numbers.length === BOX.length,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: names(numbers) }),
    measures: BOX,
  },
  {
    name: 'Calendar',
    type: 'Calendar',
    requires: 'a date and a number',
    fits: (shape) => oneGroup(shape) && shape.groups.some(isTime),
    encode: ({ groups, numbers }) => ({ x: named(groups.find(isTime)), value: named(numbers[0]) }),
  },
  { name: 'Funnel', type: 'Funnel', requires: ONE_GROUP, fits: oneGroup, encode: slices },
  { name: 'Treemap', type: 'Treemap', requires: ONE_GROUP, fits: oneGroup, encode: sized },
  { name: 'Sankey', type: 'Sankey', requires: 'two groups and a number', fits: twoGroups, encode: grid },
  {
    name: 'Region map',
    type: 'RegionMap',
    requires: 'country names or codes, and a number',
    fits: ({ groups, numbers }) => groups.some(isText) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      x: named(groups.find((column) => COUNTRY.test(column.name)) ?? groups.find(isText)),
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
    requires: 'two groups and a number',
    fits: twoGroups,
    encode: (shape) => ({ ...grid(shape), y: names(shape.groups.slice(1)) }),
  },
  { name: 'Table', type: 'Table', requires: 'a column', fits: () => true, encode: () => ({}) },
];

/** Returns the kind that matches the properties of a chart. */
export const kindOf = (look: ChartAppearance): ChartKind | undefined =>
  KINDS.find(
    (kind) =>
      kind.type === (look.type === 'TimeSeries' ? 'Line' : look.type) &&
      (kind.is?.horizontal ?? false) === (kind.type === 'Bar' ? (look.horizontal ?? false) : false) &&
      (kind.is?.stacked ?? false) ===
        (kind.type === 'Bar' && !look.horizontal ? (look.stacked ?? false) : false),
  );

/** Returns the kind that best suits a result. */
export function suggestKind(shape: ResultShape, cycles = false): ChartKind {
  const { groups, numbers } = shape;
  const find = (name: string) => KINDS.find((kind) => kind.name === name) as ChartKind;
  if (splitCoordinates(shape)) return find('Point map');
  if (numbers.length === 0) return find('Table');
  if (groups.length === 1 && COUNTRY.test(named(groups[0])) && isText(groups[0])) return find('Region map');
  if (groups.length === 0) return find(numbers.length === 1 ? 'Number' : 'Scatter');
  if (groups.length > 2) return find('Table');
  if (groups.length === 2 && (cycles || !groups.some(isTime))) return find('Heat map');
  if (groups.some(isTime)) return find('Line');
  if (isNumber(groups[0])) return find('Histogram');
  return find('Ranking');
}

/** The most `encoding.values` that the Dashboard resource accepts. */
const VALUES_MAX = 20;

/** The names of the columns that an encoding does not use. */
export function unencoded(columns: ResultColumn[], encoding: Encoding): string[] {
  const used = Object.values(encoding).flat();
  return names(columns).filter((name) => !used.includes(name));
}

/** Returns the chart properties that render a result as `kind`. */
export function appearanceOf(kind: ChartKind, shape: ResultShape): ChartAppearance {
  const groups = [...shape.groups];
  // A time column goes on the x axis, even if it is the second group.
  if (!isTime(groups[0]) && groups.length === 2 && isTime(groups[1])) groups.reverse();
  const encoding = kind.encode({ ...shape, groups });
  const values = kind.type === 'Table' ? [] : unencoded(shape.numbers, encoding).slice(0, VALUES_MAX);
  return {
    type: kind.type,
    encoding:
      values.length > 0 && (shape.measured || kind.type === 'PivotTable')
        ? { ...encoding, values }
        : encoding,
    horizontal: kind.is?.horizontal ?? false,
    stacked: kind.is?.stacked ?? kind.type === 'Area',
  };
}
