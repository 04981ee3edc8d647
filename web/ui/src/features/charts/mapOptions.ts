import { registerMap } from 'echarts/core';
import { valueColors } from './colors.ts';
import { type Box, boxAround, countriesOfTheWorld } from './countries.ts';
import {
  columnCells,
  encoded,
  formatted,
  labelOf,
  measureName,
  numberAt,
  seriesOf,
  withUnit,
} from './data.ts';
import { chooseMap } from './mapChoice.ts';
import { regionsOf } from './mapRegions.ts';
import { type Outlines, outlinesFor, showsWorld, viewOf } from './mapView.ts';
import {
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  isFaded,
  legendOf,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { legendOfPieces, pieces, pointSizes, textColorOnStep } from './otherOptions.ts';

/** The height reserved for the legend below the map. */
const LEGEND_PX = 30;

/** The height of the world map as a fraction of its width. */
const WORLD_ASPECT = 0.48;

const registered = new Set<string>();

/** Registers outlines with ECharts, and returns the options that all maps share. */
function baseMap({ tokens: t }: ChartInput, outlines: Outlines) {
  if (!registered.has(outlines.name)) {
    registerMap(outlines.name, outlines.load() as Parameters<typeof registerMap>[1]);
    registered.add(outlines.name);
  }
  return {
    map: outlines.name,
    itemStyle: { areaColor: t.hover, borderColor: t['line-2'], borderWidth: 0.5 },
    label: { show: false },
    emphasis: { disabled: true },
    select: { disabled: true },
    selectedMode: false,
  };
}

/** Builds the part of the world map that contains `bounds`, leaving `bottom` pixels for a legend. */
function mapOf(input: ChartInput, bounds: Box | null, bottom: number) {
  const room = input.height - bottom;
  // The world does not fill a tall chart. Margins keep Antarctica from appearing above the legend.
  const margin = showsWorld(bounds) ? Math.max(0, room - input.width * WORLD_ASPECT) / 2 : 0;
  const view = viewOf(bounds, input.width, room - 2 * margin);
  return {
    ...baseMap(input, outlinesFor(view)),
    boundingCoords: [
      [view.west, view.north],
      [view.east, view.south],
    ],
    left: 0,
    right: 0,
    top: margin,
    bottom: bottom + margin,
    clip: true,
  };
}

/** Returns the box around some countries; null if there are none. */
function boundsOf(keys: string[]): Box | null {
  // Fit only each country's largest polygon; overseas islands would zoom every map out to the world.
  const corners = countriesOfTheWorld()
    .countries.filter(({ key }) => keys.includes(key))
    .flatMap(({ lands }) => lands.slice(0, 1))
    .flatMap(({ box }) => [
      [box.west, box.south],
      [box.east, box.north],
    ]);
  return corners.length > 0 ? boxAround(corners) : null;
}

/** The layout of a country's map, whose outlines are already projected. */
const WHOLE_COUNTRY = { left: 8, right: 8, top: 4, bottom: LEGEND_PX, aspectScale: 1, preserveAspect: true };

/** Builds the option of a RegionMap: countries, states or provinces colored by a value. */
export function regionMapOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const e = encoded(spec, data);
  const { keyOf, nameOf, outlines } = regionsOf(chooseMap(spec, data).map, columnCells(data, e.x));
  const items = data.rows.flatMap((cells, row) => {
    const [name, value] = [keyOf(cells[e.x]), numberAt(cells, e.value)];
    const itemStyle = { opacity: isFaded(input, cells) ? FADED : 1 };
    return name === undefined || value === null ? [] : { name, value, row, itemStyle };
  });
  const values = items.map(({ value }) => value);
  const write = (value: number) => formatted(spec, value, true);
  // Skip the lightest color, which looks like a region without data.
  const steps = values.length > 0 ? pieces(values, t.seq.slice(1), write, width) : [];
  const labelOfValue = (value: number) =>
    spec.display?.labels && {
      label: {
        show: true,
        fontSize: 10,
        color: textColorOnStep(steps, value),
        formatter: () => write(value),
      },
    };
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { name: string; data?: { row?: number } }) => {
        const row = data.rows[p.data?.row ?? -1];
        const value = row && `${measureName(data, e.value)}: ${withUnit(spec, numberAt(row, e.value))}`;
        return tooltipHtml(nameOf(p.name), [value ?? 'no data']);
      },
    },
    visualMap: { ...legendOfPieces(t, steps), left: 'center' },
    series: [
      {
        type: 'map',
        ...(outlines
          ? {
              ...baseMap(input, outlines),
              ...WHOLE_COUNTRY,
              itemStyle: { areaColor: t.hover, borderColor: t.control, borderWidth: 0.4 },
            }
          : mapOf(input, boundsOf(items.map(({ name }) => name)), LEGEND_PX)),
        cursor: cursorOf(input),
        labelLayout: { hideOverlap: true },
        data: items.map((item) => ({ ...item, ...labelOfValue(item.value) })),
      },
    ],
  };
}

/** With more points than this, labels appear only in tooltips. */
const LABELS_MAX = 100;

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
  const names = groups.map((group) => group.name);
  const colors = value < 0 && e.series >= 0 ? valueColors(input, e.series, names) : t.cat;
  const sizeOf = pointSizes(data, e.size);
  const numbers = data.rows.map((row) => numberAt(row, value)).filter((item) => item !== null);
  const legend =
    value < 0 && groups.length > 1
      ? legendOf(
          input,
          names.map((name) => ({ name })),
        )
      : undefined;
  const bottom = legend?.bottom ?? (value >= 0 ? LEGEND_PX : 0);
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
    legend: legend?.legend,
    ...(numbers.length > 0 && {
      visualMap: legendOfPieces(
        t,
        // Skip the lightest colors, which are invisible against the land.
        pieces(numbers, t.seq.slice(2), (v) => formatted(spec, v, true), width),
      ),
    }),
    geo: { ...mapOf(input, located.length > 0 ? boxAround(located) : null, bottom), silent: true },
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
      column: value < 0 ? e.size : value,
      cursor: cursorOf(input),
      itemStyle: { color: colors[i], opacity: 0.75, borderColor: t.surface, borderWidth: 0.5 },
      data: group.rows.flatMap((row) => {
        const at = coordinates[row];
        const cells = data.rows[row] ?? [];
        if (!at) return [];
        return {
          value: value < 0 ? at : [...at, numberAt(cells, value)],
          row,
          at,
          symbolSize: sizeOf(cells),
          ...(isFaded(input, cells) && { itemStyle: { opacity: 0.15 } }),
        };
      }),
    })),
  };
}
