import { percent, timePart } from '../../ui/format.ts';
import { type AxisValue, axisValuesOf, keyOf } from './axis.ts';
import { valueColors } from './colors.ts';
import { encoded, formatted, labelOf, measureName, numberAt, timeAt, withUnit } from './data.ts';
import {
  axisStyle,
  axisTitle,
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  gridOption,
  isFaded,
  measureAxis,
  type Option,
  textColorOn,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import { legendOfPieces, pieces } from './otherOptions.ts';

const DAY = 86_400_000;
const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

const fading = (input: ChartInput, row: number) =>
  isFaded(input, input.data.rows[row] ?? []) && { itemStyle: { opacity: FADED } };

/** Returns the name, value and row index of each row, largest value first. */
function items(input: ChartInput) {
  const { spec, data } = input;
  const e = encoded(spec, data);
  return data.rows
    .map((row, i) => ({ name: labelOf(data, row, e.x), value: numberAt(row, e.value), row: i }))
    .filter((item): item is { name: string; value: number; row: number } => item.value !== null)
    .sort((a, b) => b.value - a.value);
}

/** Builds the option of a Calendar: a square per day and a strip per year. */
export function calendarOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width, height } = input;
  const e = encoded(spec, data);
  const days = data.rows
    .map((row, i) => ({ time: timeAt(data, row[e.x], e.x), value: numberAt(row, e.value), row: i }))
    .filter(
      (day): day is { time: number; value: number; row: number } => day.time !== null && day.value !== null,
    );
  const iso = (time: number) =>
    new Date(Math.floor(time / DAY) * DAY).toISOString().slice(0, '2001-01-01'.length);
  const years = [...new Set(days.map((day) => iso(day.time).slice(0, 4)))].sort();
  const months = Array.from({ length: 12 }, (_, month) => timePart.month(Date.UTC(2001, month)));
  const firstDay = WEEKDAYS.indexOf(data.calendar?.weekStart ?? 'Monday');
  const strip = (height - 48) / Math.max(1, years.length);
  const values = days.map((day) => day.value);
  const write = (value: number) => formatted(spec, value, true);
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { data: { row: number } }) => {
        const row = data.rows[p.data.row] ?? [];
        return tooltipHtml(labelOf(data, row, e.x), [
          `${measureName(data, e.value)}: ${withUnit(spec, numberAt(row, e.value))}`,
        ]);
      },
    },
    visualMap: legendOfPieces(t, values.length > 0 ? pieces(values, t.seq, write, width) : []),
    calendar: years.map((year, i) => ({
      range: year,
      top: 20 + i * strip,
      left: 56,
      right: 12,
      height: Math.max(40, strip - 24),
      cellSize: ['auto', 'auto'],
      itemStyle: { color: t.surface, borderColor: t.line, borderWidth: 1 },
      splitLine: { lineStyle: { color: t['line-2'] } },
      yearLabel: { color: t['text-2'], fontSize: 11, margin: 30 },
      dayLabel: { firstDay, color: t['text-3'], fontSize: 10, nameMap: 'en' },
      monthLabel: { color: t['text-3'], fontSize: 11, nameMap: months },
    })),
    series: years.map((year, i) => ({
      type: 'heatmap',
      coordinateSystem: 'calendar',
      calendarIndex: i,
      cursor: cursorOf(input),
      data: days
        .filter((day) => iso(day.time).startsWith(year))
        .map((day) => ({ value: [iso(day.time), day.value], row: day.row, ...fading(input, day.row) })),
    })),
  };
}

const BOX_LABELS = ['Minimum', 'First quartile', 'Median', 'Third quartile', 'Maximum'];

/** Builds the option of a BoxPlot: a five-number summary per category. */
export function boxOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const axisValues = axisValuesOf([data], e.x);
  const rows = new Map(data.rows.map((row, i) => [keyOf(data, row, e.x), i]));
  return {
    ...baseOption(t),
    grid: gridOption({ left: 10, right: 14, top: 12, bottom: 6 }),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { data: { row: number } }) => {
        const row = data.rows[p.data.row] ?? [];
        return tooltipHtml(
          labelOf(data, row, e.x),
          e.y.map((y, i) => `${BOX_LABELS[i] ?? measureName(data, y)}: ${withUnit(spec, numberAt(row, y))}`),
        );
      },
    },
    xAxis: {
      type: 'category',
      data: axisValues.map((axisValue) => axisValue.label),
      ...axisStyle(t),
      ...axisTitle(t, spec.display?.xAxis?.title),
      splitLine: { show: false },
    },
    yAxis: { ...measureAxis(input, e.y, spec.display?.yAxis), scale: true },
    series: [
      {
        type: 'boxplot',
        cursor: cursorOf(input),
        boxWidth: [6, 40],
        data: axisValues.map((axisValue) => {
          const row = rows.get(axisValue.key) ?? 0;
          const faded = isFaded(input, data.rows[row] ?? []);
          return {
            value: e.y.map((y) => numberAt(data.rows[row] ?? [], y) ?? '-'),
            row,
            itemStyle: { color: t.seq[1], borderColor: t.cat[0], opacity: faded ? FADED : 1 },
          };
        }),
      },
    ],
  };
}

/** A funnel step that is narrower than this fraction of the first step has no room for its label inside. */
const NARROW_STEP = 0.35;

/** Builds the option of a Funnel: steps sorted by value, each with its share of the first. */
export function funnelOption(input: ChartInput): Option {
  const { spec, tokens: t } = input;
  const steps = items(input);
  const first = steps[0]?.value || 1;
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { name: string; value: number }) =>
        tooltipHtml(p.name, [withUnit(spec, p.value), `${percent(p.value / first)} of the first`]),
    },
    series: [
      {
        type: 'funnel',
        left: 16,
        right: 16,
        top: 10,
        bottom: 12,
        gap: 2,
        minSize: '4%',
        cursor: cursorOf(input),
        label: {
          position: 'inside',
          fontSize: 11,
          formatter: (p: { name: string; value: number }) => `${p.name}  ${formatted(spec, p.value, true)}`,
        },
        data: steps.map((step, i) => {
          const color = t.seq[Math.max(1, t.seq.length - 2 - i)];
          const opacity = isFaded(input, input.data.rows[step.row] ?? []) ? FADED : 1;
          // A narrow step is labeled on the outside.
          const label =
            step.value / first > NARROW_STEP
              ? { color: textColorOn(color) }
              : { position: 'right', color: t['text-2'] };
          return { ...step, label, itemStyle: { color, borderWidth: 0, opacity } };
        }),
      },
    ],
  };
}

/** Builds the option of a Treemap: areas proportional to their values, grouped by an optional series. */
export function treemapOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const all = items(input).map((item) => ({
    ...item,
    group: e.series < 0 ? item.name : labelOf(data, data.rows[item.row] ?? [], e.series),
  }));
  const groups = [...new Set(all.map((item) => item.group))];
  const colors = e.series < 0 ? [] : valueColors(input, e.series, groups);
  const leaf = ({ name, value, row, group }: (typeof all)[number]) => {
    const color = colors[groups.indexOf(group)] ?? t.cat[0];
    const opacity = isFaded(input, data.rows[row] ?? []) ? FADED : 1;
    return { name, value, row, label: { color: textColorOn(color) }, itemStyle: { color, opacity } };
  };
  const tree =
    e.series < 0
      ? all.map(leaf)
      : groups.map((name) => ({ name, children: all.filter((item) => item.group === name).map(leaf) }));
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: { name: string; value: number }) => tooltipHtml(p.name, [withUnit(spec, p.value)]),
    },
    series: [
      {
        type: 'treemap',
        left: 8,
        right: 8,
        top: 4,
        bottom: 8,
        roam: false,
        nodeClick: false,
        breadcrumb: { show: false },
        cursor: cursorOf(input),
        itemStyle: { borderColor: t.surface, borderWidth: 1, gapWidth: 1 },
        label: { fontSize: 11 },
        upperLabel: { show: e.series >= 0, height: 18, fontSize: 11, color: t['text-2'] },
        data: tree,
      },
    ],
  };
}

/** Whether the links contain a cycle. */
export function hasCycle(links: { source: string; target: string }[]): boolean {
  const next = new Map<string, string[]>();
  for (const { source, target } of links) next.set(source, [...(next.get(source) ?? []), target]);
  const done = new Set<string>();
  const path = new Set<string>();
  const visit = (node: string): boolean => {
    if (path.has(node)) return true;
    if (done.has(node)) return false;
    path.add(node);
    const found = (next.get(node) ?? []).some(visit);
    path.delete(node);
    done.add(node);
    return found;
  };
  return [...next.keys()].some(visit);
}

/**
 * Builds the option of a Sankey: flows from `x` to the first `y`. ECharts rejects cycles, so cyclic data gets
 * separate source and target nodes.
 */
export function sankeyOption(input: ChartInput): Option {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  const to = e.y[0] ?? -1;
  const links = items(input).map(({ value, row }) => ({
    source: keyOf(data, data.rows[row] ?? [], e.x),
    target: keyOf(data, data.rows[row] ?? [], to),
    value,
    row,
    ...(isFaded(input, data.rows[row] ?? []) && { lineStyle: { opacity: FADED / 4 } }),
  }));
  const bipartite = hasCycle(links);
  const side = (axisValues: AxisValue[], mark: string, at: 'source' | 'target') =>
    axisValues
      .filter((axisValue) => links.some((link) => link[at] === axisValue.key))
      .map((axisValue) => ({
        name: bipartite ? mark + axisValue.key : axisValue.key,
        label: axisValue.label,
      }));
  const nodes = new Map(
    [...side(axisValuesOf([data], e.x), '<', 'source'), ...side(axisValuesOf([data], to), '>', 'target')].map(
      (node) => [node.name, node.label],
    ),
  );
  const colors = valueColors(input, e.x, [...nodes.values()]);
  const nameOf = (node: string) => nodes.get(node) ?? node;
  return {
    ...baseOption(t),
    tooltip: {
      ...tooltipStyle(t),
      formatter: (p: {
        dataType: string;
        name: string;
        value: number;
        data: { source: string; target: string };
      }) =>
        p.dataType === 'edge'
          ? tooltipHtml(`${nameOf(p.data.source)} → ${nameOf(p.data.target)}`, [withUnit(spec, p.value)])
          : tooltipHtml(nameOf(p.name), [withUnit(spec, p.value)]),
    },
    series: [
      {
        type: 'sankey',
        left: 12,
        right: 92,
        top: 10,
        bottom: 12,
        nodeWidth: 10,
        nodeGap: 6,
        draggable: false,
        cursor: cursorOf(input),
        label: { color: t['text-2'], fontSize: 11, formatter: (p: { name: string }) => nameOf(p.name) },
        lineStyle: { color: 'source', opacity: 0.3 },
        data: [...nodes.keys()].map((name, i) => ({
          name,
          itemStyle: { color: colors[i], borderWidth: 0 },
        })),
        links: links.map((link) =>
          bipartite ? { ...link, source: `<${link.source}`, target: `>${link.target}` } : link,
        ),
      },
    ],
  };
}
