import type { ChartSpec, ChartType, Encoding, ResultColumn } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import type { Aggregate } from './question.ts';

/** The columns of a result by what they can be in a chart. */
export interface Shape {
  /** What splits: texts, times, truth values, and numbers that were grouped by. */
  groups: ResultColumn[];
  numbers: ResultColumn[];
  /** The user chose each number as a measure, so a chart reports those that it does not show. */
  measured?: boolean;
}

/** `grouped`: names that are known to be groups; otherwise all that are no numbers. */
export function shapeOf(columns: ResultColumn[], grouped?: string[]): Shape {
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

/** What is drawn and how: the part of a chart that follows from its kind. */
export type Look = Pick<ChartSpec, 'type' | 'encoding' | 'horizontal' | 'stacked'>;

/** A way to draw, as the builder offers it. */
export interface Kind {
  name: string;
  type: ChartType;
  /** Sets this one apart from others of the same type. */
  is?: Pick<ChartSpec, 'horizontal' | 'stacked'>;
  /** What the result has to have, in words for those whose result has not. */
  needs: string;
  fits: (shape: Shape) => boolean;
  encode: (shape: Shape) => Encoding;
  /** The figures of one column that it needs, when a question can ask for them. */
  measures?: Aggregate[];
}

const BOX: Aggregate[] = ['min', 'p25', 'median', 'p75', 'max'];

const named = (column: ResultColumn | undefined) => column?.name ?? '';
const names = (columns: ResultColumn[]) => columns.map(named);

/** Along x, up y, and split by a second group when there is one. */
const xy = ({ groups, numbers }: Shape): Encoding => {
  const [x, series] = groups;
  return series
    ? { x: named(x), y: names(numbers.slice(0, 1)), series: series.name }
    : { x: named(x), y: names(numbers) };
};
const grid = ({ groups: [x, y], numbers: [value] }: Shape): Encoding => ({
  x: named(x),
  y: [named(y)],
  value: named(value),
});

/** Names with a size each, in groups when there is a second one. */
const sized = ({ groups: [x, series], numbers: [value] }: Shape): Encoding => ({
  x: named(x),
  value: named(value),
  ...(series && { series: series.name }),
});

const slices = (shape: Shape): Encoding => sized({ ...shape, groups: shape.groups.slice(0, 1) });

const LATITUDE = /^(.*_)?lat(itude)?$/i;
const LONGITUDE = /^(.*_)?(lon|lng|long|longitude)$/i;
const COUNTRY = /^(.*_)?(country|nation)(_(code|name|iso\d?))?$/i;

/** Whether a column tells where something is, by its name. */
export const isCoordinate = (name: string) => LATITUDE.test(name) || LONGITUDE.test(name);

/** The columns that tell where something is, and the others. */
function placed({ groups, numbers }: Shape) {
  const all = [...groups, ...numbers].filter(isNumber);
  const lat = all.find((column) => LATITUDE.test(column.name));
  const lon = all.find((column) => LONGITUDE.test(column.name));
  const rest = (columns: ResultColumn[]) => columns.filter((column) => column !== lat && column !== lon);
  return lat && lon ? { lat, lon, groups: rest(groups), numbers: rest(numbers) } : null;
}

/** Points at their places, as large as the first number, called by the first text. */
function points(shape: Shape): Encoding {
  const at = placed(shape);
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

const one = 'one group and a number';
const oneGroup = ({ groups, numbers }: Shape) => groups.length > 0 && numbers.length > 0;
const twoGroups = ({ groups, numbers }: Shape) => groups.length > 1 && numbers.length > 0;

export const KINDS: Kind[] = [
  {
    name: 'Number',
    type: 'BigNumber',
    needs: 'a number',
    fits: ({ numbers }) => numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      value: named(numbers[0]),
      ...(isTime(groups[0]) && { x: named(groups[0]), y: [named(numbers[0])] }),
    }),
  },
  {
    name: 'Line',
    type: 'Line',
    needs: one,
    fits: oneGroup,
    encode: xy,
  },
  {
    name: 'Area',
    type: 'Area',
    needs: one,
    fits: oneGroup,
    encode: xy,
  },
  { name: 'Bars', type: 'Bar', needs: one, fits: oneGroup, encode: xy },
  {
    name: 'Stacked',
    type: 'Bar',
    is: { stacked: true },
    needs: 'two groups, or one group and two numbers',
    fits: (shape) => twoGroups(shape) || (oneGroup(shape) && shape.numbers.length > 1),
    encode: xy,
  },
  {
    name: 'Ranking',
    type: 'Bar',
    is: { horizontal: true },
    needs: one,
    fits: oneGroup,
    encode: xy,
  },
  { name: 'Pie', type: 'Pie', needs: one, fits: oneGroup, encode: slices },
  {
    name: 'Histogram',
    type: 'Histogram',
    needs: 'a number as the group, and how often it occurs',
    fits: ({ groups, numbers }) => isNumber(groups[0]) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: [named(numbers[0])] }),
  },
  { name: 'Heat map', type: 'HeatMap', needs: 'two groups and a number', fits: twoGroups, encode: grid },
  {
    name: 'Scatter',
    type: 'Scatter',
    needs: 'two numbers',
    fits: ({ numbers }) => numbers.length > 1,
    encode: ({ groups, numbers: [x, y, size] }) => ({
      x: named(x),
      y: [named(y)],
      ...(size && { size: size.name }),
      ...(groups[0] && { label: groups[0].name }),
    }),
  },
  {
    name: 'Boxes',
    type: 'BoxPlot',
    needs: 'one group and a column of numbers',
    fits: ({ groups, numbers }) => groups.length > 0 && numbers.length === BOX.length,
    encode: ({ groups, numbers }) => ({ x: named(groups[0]), y: names(numbers) }),
    measures: BOX,
  },
  {
    name: 'Calendar',
    type: 'Calendar',
    needs: 'days and a number',
    fits: (shape) => oneGroup(shape) && shape.groups.some(isTime),
    encode: ({ groups, numbers }) => ({ x: named(groups.find(isTime)), value: named(numbers[0]) }),
  },
  { name: 'Funnel', type: 'Funnel', needs: one, fits: oneGroup, encode: slices },
  { name: 'Treemap', type: 'Treemap', needs: one, fits: oneGroup, encode: sized },
  { name: 'Streams', type: 'Sankey', needs: 'two groups and a number', fits: twoGroups, encode: grid },
  {
    name: 'Countries',
    type: 'RegionMap',
    needs: 'names or codes of countries, and a number',
    fits: ({ groups, numbers }) => groups.some(isText) && numbers.length > 0,
    encode: ({ groups, numbers }) => ({
      x: named(groups.find((column) => COUNTRY.test(column.name)) ?? groups.find(isText)),
      value: named(numbers[0]),
    }),
  },
  {
    name: 'Points',
    type: 'PointMap',
    needs: 'columns called latitude and longitude',
    fits: (shape) => placed(shape) !== null,
    encode: points,
  },
  {
    name: 'Pivot table',
    type: 'PivotTable',
    needs: 'two groups and a number',
    fits: twoGroups,
    encode: (shape) => ({ ...grid(shape), y: names(shape.groups.slice(1)) }),
  },
  { name: 'Table', type: 'Table', needs: 'a column', fits: () => true, encode: () => ({}) },
];

/** The kind that a chart is of now. */
export const kindOf = (look: Look): Kind | undefined =>
  KINDS.find(
    (kind) =>
      kind.type === (look.type === 'TimeSeries' ? 'Line' : look.type) &&
      (kind.is?.horizontal ?? false) === (kind.type === 'Bar' ? (look.horizontal ?? false) : false) &&
      (kind.is?.stacked ?? false) ===
        (kind.type === 'Bar' && !look.horizontal ? (look.stacked ?? false) : false),
  );

/** The kind that suits a result best. */
export function suggest(shape: Shape, cycles = false): Kind {
  const { groups, numbers } = shape;
  const find = (name: string) => KINDS.find((kind) => kind.name === name) as Kind;
  if (placed(shape)) return find('Points');
  if (numbers.length === 0) return find('Table');
  if (groups.length === 1 && COUNTRY.test(named(groups[0])) && isText(groups[0])) return find('Countries');
  if (groups.length === 0) return find(numbers.length === 1 ? 'Number' : 'Scatter');
  if (groups.length > 2) return find('Table');
  if (groups.length === 2 && (cycles || !groups.some(isTime))) return find('Heat map');
  if (groups.some(isTime)) return find('Line');
  if (isNumber(groups[0])) return find('Histogram');
  return find('Ranking');
}

/** As the resource allows. */
const VALUES_MAX = 20;

/** The names of the columns that an encoding does not use. */
export function unencoded(columns: ResultColumn[], encoding: Encoding): string[] {
  const used = Object.values(encoding).flat();
  return names(columns).filter((name) => !used.includes(name));
}

/** A chart's look as `kind` draws the result. A line over time that adds up to a whole is an area, and so on. */
export function lookOf(kind: Kind, shape: Shape): Look {
  const groups = [...shape.groups];
  // Times run along x, whatever was chosen first.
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
