import type { ECharts } from 'echarts/core';
import type { Position } from './mark.ts';
import type { Option } from './option.ts';

/** A mark that ECharts has drawn. */
export interface CanvasMark {
  seriesIndex: number;
  dataIndex: number;
  /** The index of its row in the plan. */
  row: number;
  /** The column of its measure; undefined if the chart has only one. */
  column: number | undefined;
  /** Its axis coordinates; undefined in a chart without axes. */
  coordinates: number[] | undefined;
}

interface Item {
  row?: number;
  at?: number[];
  children?: Item[];
}

/** Returns the selectable marks of each series that has any. */
export function marksOf(option: Option): CanvasMark[][] {
  return option.series
    .map((series, seriesIndex) => {
      const items = (series.silent ? [] : (series.links ?? series.data)) as Item[];
      // ECharts numbers the nodes of a treemap in preorder, after a virtual root.
      const nodes =
        series.type === 'treemap' ? [{}, ...items.flatMap((i) => [i, ...(i.children ?? [])])] : items;
      const column = series.column as number | undefined;
      return nodes.flatMap(({ row = -1, at }: Item, dataIndex) =>
        row < 0 ? [] : { seriesIndex, dataIndex, row, column, coordinates: at },
      );
    })
    .filter((marks) => marks.length > 0);
}

/** Returns the position of a mark within its chart; undefined if it is unknown. */
export function pixelOf(chart: ECharts, { seriesIndex, coordinates }: CanvasMark): Position | undefined {
  const [x, y] = (coordinates && chart.convertToPixel({ seriesIndex }, coordinates)) ?? [];
  return x === undefined || y === undefined ? undefined : { x, y };
}

/** How far from a line a click may be, in pixels. */
const REACH_PX = 24;

/** Returns the point of a line that a click means. Lines have no shapes that ECharts could hit. */
export function linePointAt(chart: ECharts, option: Option, click: Position): CanvasMark | undefined {
  const seriesOf = (mark: CanvasMark) => option.series[mark.seriesIndex];
  const [legend] = (chart.getOption().legend ?? []) as { selected?: Record<string, boolean> }[];
  const points = marksOf(option)
    .flat()
    .filter(
      (mark) => seriesOf(mark)?.type === 'line' && legend?.selected?.[String(seriesOf(mark)?.name)] !== false,
    )
    .flatMap((mark) => {
      const pixel = pixelOf(chart, mark);
      return pixel ? { mark, dx: Math.abs(pixel.x - click.x), dy: click.y - pixel.y } : [];
    });
  const nearest = points.reduce((least, { dx }) => Math.min(least, dx), Infinity);
  const column = points
    .filter(({ dx }) => dx <= nearest + 0.5)
    .sort((a, b) => Math.abs(a.dy) - Math.abs(b.dy));
  // A click within an area means the nearest line above it.
  const area = column.find(({ mark, dy }) => seriesOf(mark)?.areaStyle && dy >= 0);
  return (area ?? column.find(({ dy }) => Math.abs(dy) <= REACH_PX))?.mark;
}

/** The keyboard's position: an index into `marksOf`, and one into that series. */
export type Cursor = [series: number, mark: number];

/** Returns the cursor after an arrow key, Home or End; undefined for other keys. Up and down change the series, if possible. */
export function moveCursor(marks: CanvasMark[][], [series, mark]: Cursor, key: string): Cursor | undefined {
  const step = { ArrowRight: 1, ArrowDown: 1, End: Infinity, ArrowLeft: -1, ArrowUp: -1, Home: -Infinity }[
    key
  ];
  if (!step) return undefined;
  const clamp = (index: number, count: number) => Math.max(0, Math.min(index, count - 1));
  const changesSeries = marks.length > 1 && mark >= 0 && (key === 'ArrowUp' || key === 'ArrowDown');
  const next = clamp(changesSeries ? series + step : series, marks.length);
  return [next, clamp(changesSeries ? mark : mark + step, marks[next]?.length ?? 0)];
}
