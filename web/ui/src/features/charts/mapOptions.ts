import { registerMap } from 'echarts/core';
import { isFaded } from './barOption.ts';
import { type Box, boxAround, countriesOfTheWorld, countryKey } from './countries.ts';
import {
  colorIndexes,
  encoded,
  formatted,
  labelOf,
  measureName,
  numberAt,
  seriesOf,
  withUnit,
} from './data.ts';
import { outlinesFor, viewOf } from './mapView.ts';
import {
  baseOption,
  type ChartInput,
  legendOption,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { legendOfPieces, pieces, pointSizes } from './otherOptions.ts';

/** The height reserved for the legend below the map. */
const LEGEND_PX = 30;

const registered = new Set<string>();

/** Builds the map viewport that contains `bounds`, leaving room for an optional legend. */
function mapOf({ tokens: t, width, height }: ChartInput, bounds: Box | null, legend: boolean) {
  const bottom = legend ? LEGEND_PX : 0;
  const view = viewOf(bounds, width, height - bottom);
  const outlines = outlinesFor(view);
  if (!registered.has(outlines.name)) {
    registerMap(outlines.name, outlines.load() as Parameters<typeof registerMap>[1]);
    registered.add(outlines.name);
  }
  return {
    map: outlines.name,
    boundingCoords: [
      [view.west, view.north],
      [view.east, view.south],
    ],
    left: 0,
    right: 0,
    top: 0,
    bottom,
    clip: true,
    itemStyle: { areaColor: t.hover, borderColor: t['line-2'], borderWidth: 0.5 },
    label: { show: false },
    emphasis: { disabled: true },
    select: { disabled: true },
    selectedMode: false,
  };
}

/** Builds the option of a RegionMap: countries colored by a value. */
export function regionMapOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const { countries } = countriesOfTheWorld();
  const found = new Map<string, { name: string; value: number; row: number; itemStyle: object }>();
  data.rows.forEach((row, i) => {
    const name = countryKey(row[e.x]);
    const value = numberAt(row, e.value);
    const itemStyle = { opacity: isFaded(input, row) ? 0.35 : 1 };
    if (name !== undefined && value !== null) found.set(name, { name, value, row: i, itemStyle });
  });
  const items = [...found.values()];
  // Fit only each country's largest polygon; overseas islands would zoom every map out to the world.
  const lands = countries.filter(({ key }) => found.has(key)).flatMap(({ lands }) => lands.slice(0, 1));
  const corners = lands.flatMap(({ box }) => [
    [box.west, box.south],
    [box.east, box.north],
  ]);
  const values = items.map(({ value }) => value);
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { name: string; data?: { row?: number } }) => {
        const row = data.rows[p.data?.row ?? -1];
        const name = countries.find(({ key }) => key === p.name)?.name ?? p.name;
        return row
          ? tooltipHtml(name, [`${measureName(data, e.value)}: ${withUnit(spec, numberAt(row, e.value))}`])
          : tooltipHtml(name, ['no data']);
      },
    },
    visualMap: legendOfPieces(
      t,
      // Skip the lightest color, which looks like a country without data.
      values.length > 0
        ? pieces(values, t.seq.slice(1), (v) => formatted(spec, v, true), width < LEGEND_WIDTH)
        : [],
    ),
    series: [
      {
        type: 'map',
        ...mapOf(input, corners.length > 0 ? boxAround(corners) : null, true),
        cursor: spec.crossFilter ? 'pointer' : 'default',
        data: items,
      },
    ],
  };
}

/** With more points than this, labels appear only in tooltips. */
const LABELS_MAX = 100;

/** Below this width, only the ends of the legend are labeled. */
const LEGEND_WIDTH = 340;

/** Builds the option of a PointMap: points at coordinates, with optional size and color columns. */
export function pointMapOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const lat = e.y[0] ?? -1;
  const value = spec.encoding?.value ? e.value : -1;
  const coordinatesOf = (row: unknown[]): [number, number] | null => {
    const [x, y] = [numberAt(row, e.x), numberAt(row, lat)];
    return x === null || y === null || Math.abs(x) > 180 || Math.abs(y) > 90 ? null : [x, y];
  };
  const coordinates = data.rows.map(coordinatesOf);
  const located = coordinates.filter((item) => item !== null);
  const groups =
    value < 0 && e.series >= 0 ? seriesOf(data, e) : seriesOf(data, { ...e, series: -1, y: [lat] });
  const colors = colorIndexes(
    groups.map((group) => group.name),
    e.series >= 0,
    t.cat.length,
  );
  const sizeOf = pointSizes(data, e.size);
  const numbers = data.rows.map((row) => numberAt(row, value)).filter((item) => item !== null);
  const legend = value >= 0 || groups.length > 1;
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { data: { row: number } }) => {
        const row = data.rows[p.data.row] ?? [];
        const [x, y] = coordinatesOf(row) ?? [0, 0];
        const measures = [...new Set([value, e.size])].filter((at) => at >= 0);
        const head = [e.label, e.series].find((at) => at >= 0);
        return tooltipHtml(
          head === undefined ? `${y}, ${x}` : labelOf(data, row, head),
          measures.map((at) => `${measureName(data, at)}: ${withUnit(spec, numberAt(row, at))}`),
        );
      },
    },
    ...(value < 0 && groups.length > 1 && { legend: legendOption(t) }),
    ...(numbers.length > 0 && {
      visualMap: legendOfPieces(
        t,
        // Skip the lightest colors, which are invisible against the land.
        pieces(numbers, t.seq.slice(2), (v) => formatted(spec, v, true), width < LEGEND_WIDTH),
      ),
    }),
    geo: { ...mapOf(input, located.length > 0 ? boxAround(located) : null, legend), silent: true },
    series: groups.map((group, i) => ({
      type: 'scatter',
      coordinateSystem: 'geo',
      label: {
        show: e.label >= 0 && located.length <= LABELS_MAX,
        position: 'top',
        color: t['text-2'],
        fontSize: 11,
        formatter: (p: { data: { row: number } }) => labelOf(data, data.rows[p.data.row] ?? [], e.label),
      },
      labelLayout: { hideOverlap: true },
      name: group.name,
      cursor: spec.crossFilter ? 'pointer' : 'default',
      itemStyle: { color: t.cat[colors[i] ?? 0], opacity: 0.75, borderColor: t.surface, borderWidth: 0.5 },
      data: group.rows.flatMap((row) => {
        const at = coordinates[row];
        const cells = data.rows[row] ?? [];
        if (!at) return [];
        return {
          value: value < 0 ? at : [...at, numberAt(cells, value)],
          row,
          symbolSize: sizeOf(cells),
          ...(isFaded(input, cells) && { itemStyle: { opacity: 0.15 } }),
        };
      }),
    })),
  };
}
