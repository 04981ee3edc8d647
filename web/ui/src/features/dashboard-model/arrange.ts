import type { ChartSpec, LayoutItem } from '../../api/types.ts';

export const COLUMNS = 12;
const HALF = 6;
const THIRD = 4;
/** More numbers in one row would leave no room for a long amount beside its sparkline. */
const NUMBERS_PER_ROW = 4;
const PLAIN_NUMBERS_PER_ROW = 6;
/** The characters of a title that fit a sixth of the grid. */
const SHORT_TITLE_LENGTH = 15;
const NUMBER_ROWS = 5;
const CHART_ROWS = 17;
/** A pivot table also has two header rows and its totals. */
const PIVOT_ROWS = 19;
const SOLE_CHART_ROWS = 24;
/** The most columns of a table that fit half of the grid. */
const HALF_TABLE_COLUMNS = 4;
/** The characters that fit one line of a text card. */
const LINE_LENGTH = 130;

const COMPACT_TYPES: ChartSpec['type'][] = ['Pie', 'Funnel', 'Gauge'];
const TREND_TYPES: ChartSpec['type'][] = ['Line', 'Area', 'TimeSeries'];

export const isNumber = (chart: ChartSpec) => chart.type === 'BigNumber';
export const isText = (chart: ChartSpec) => chart.type === 'Text';

/** Whether a table may have more columns than half of the grid shows. Those of SQL are unknown. */
function isWideTable({ type, encoding, structuredQuery: query }: ChartSpec): boolean {
  if (type === 'PivotTable' && (encoding?.x || query?.totals?.columns?.length)) return true;
  const columns = (query?.dimensions?.length ?? 0) + (query?.measures?.length ?? 0);
  return (type === 'Table' || type === 'PivotTable') && (columns === 0 || columns > HALF_TABLE_COLUMNS);
}

function textRows(text: string): number {
  const lines = text.split('\n').reduce((sum, line) => sum + Math.ceil(line.trim().length / LINE_LENGTH), 0);
  return Math.min(CHART_ROWS, 2 + Math.ceil(Math.max(1, lines) * 1.5));
}

/** Returns the width that a chart needs, and its default height, in grid units. */
export function sizeOf(chart: ChartSpec): { w: number; h: number } {
  if (isNumber(chart)) return { w: COLUMNS / NUMBERS_PER_ROW, h: NUMBER_ROWS };
  if (isText(chart)) return { w: COLUMNS, h: textRows(chart.text ?? '') };
  if (chart.type === 'Calendar' || isWideTable(chart))
    return { w: COLUMNS, h: chart.type === 'PivotTable' ? PIVOT_ROWS : CHART_ROWS };
  return { w: COMPACT_TYPES.includes(chart.type) ? THIRD : HALF, h: CHART_ROWS };
}

const widthOf = (row: ChartSpec[]) => row.reduce((sum, chart) => sum + sizeOf(chart).w, 0);

/** Whether a number shows only its value and a short title. */
const isPlain = ({ name, title = name, subtitle, encoding, structuredQuery }: ChartSpec) =>
  title.length <= SHORT_TITLE_LENGTH &&
  !subtitle &&
  !encoding?.x &&
  !encoding?.compare &&
  !structuredQuery?.filters?.length;

/** Distributes numbers evenly over as few rows as possible. */
function numberRows(numbers: ChartSpec[]): ChartSpec[][] {
  const count = Math.ceil(
    numbers.length / (numbers.every(isPlain) ? PLAIN_NUMBERS_PER_ROW : NUMBERS_PER_ROW),
  );
  const start = (row: number) => Math.ceil((row * numbers.length) / count);
  return Array.from({ length: count }, (_, row) => numbers.slice(start(row), start(row + 1)));
}

/** Lets a trend take the place of a chart that is alone in its row: only a trend gains from the whole width. */
function widenTrend(rows: ChartSpec[][]) {
  const isTrend = (chart: ChartSpec) => TREND_TYPES.includes(chart.type);
  const lone = rows.find((row) => widthOf(row) <= HALF && row.length === 1 && !row.some(isTrend));
  const shared = rows.findLast((row) => row.length > 1 && row.some(isTrend));
  if (lone && shared) shared.push(...lone.splice(0, 1, ...shared.splice(shared.findLastIndex(isTrend), 1)));
}

/** Puts each chart into the first row that has room. A text card starts a section, which no chart leaves. */
function chartRows(charts: ChartSpec[]): ChartSpec[][] {
  const sections: ChartSpec[][][] = [];
  for (const chart of charts) {
    if (isText(chart) || sections.length === 0) sections.push([]);
    const rows = sections.at(-1) ?? [];
    const row = rows.find((other) => widthOf([...other, chart]) <= COLUMNS);
    if (row) row.push(chart);
    else rows.push([chart]);
  }
  sections.forEach(widenTrend);
  return sections.flat();
}

/** Stretches a row to the width of the grid. The charts that need the most width share the rest. */
function placeRow(row: ChartSpec[], y: number): LayoutItem[] {
  const sizes = row.map(sizeOf);
  // In a full row of numbers, a comparison needs another line.
  const wraps = row.length === NUMBERS_PER_ROW && row.some((chart) => chart.encoding?.compare);
  const h = Math.max(...sizes.map((size) => size.h)) + Number(wraps);
  const widest = Math.max(...sizes.map((size) => size.w));
  const extra = (COLUMNS - widthOf(row)) / sizes.filter((size) => size.w === widest).length;
  let x = 0;
  return row.map((chart, i) => {
    const needed = sizeOf(chart).w;
    const stretched = needed === widest ? needed + extra : needed;
    // Only plain numbers exceed a row. They share it as equally as whole columns allow.
    const w = extra < 0 ? Math.ceil((COLUMNS - x) / (row.length - i)) : stretched;
    const item = { chart: chart.name, x, y, w, h };
    x += item.w;
    return item;
  });
}

export const bottomOf = (items: LayoutItem[]) => Math.max(0, ...items.map((item) => item.y + item.h));

/** Arranges charts in full rows from row `top`: an introductory text, the numbers, and then all others. */
export function arrange(charts: ChartSpec[], top = 0): LayoutItem[] {
  const others = charts.filter((chart) => !isNumber(chart));
  const intro = charts[0] && isText(charts[0]) ? [others.splice(0, 1)] : [];
  const items: LayoutItem[] = [];
  for (const row of [...intro, ...numberRows(charts.filter(isNumber)), ...chartRows(others)])
    items.push(...placeRow(row, Math.max(top, bottomOf(items))));
  const isSole =
    top === 0 && charts.length === 1 && !charts.some((chart) => isNumber(chart) || isText(chart));
  return isSole ? items.map((item) => ({ ...item, h: SOLE_CHART_ROWS })) : items;
}
