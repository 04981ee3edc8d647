import { type Layout, moveElement, verticalCompactor } from 'react-grid-layout/core';
import type { LayoutItem } from '../../api/types.ts';
import { COLUMNS } from '../dashboard-model/arrange.ts';
import { sharesColumn } from '../dashboard-model/layout.ts';

const H_MIN = 3;
const W_MIN = 2;
/** Grid rows that one key press adds to or removes from a chart's height. */
const H_STEP = 2;

export const toGrid = (items: LayoutItem[]): Layout =>
  items.map(({ chart, x, y, w, h }) => ({ i: chart, x, y, w, h, minW: W_MIN, minH: H_MIN }));
export const fromGrid = (layout: Layout): LayoutItem[] =>
  layout.map(({ i, x, y, w, h }) => ({ chart: i, x, y, w, h }));

/** Returns the row that moves a chart up or down past its next neighbor. */
function nextRow(items: LayoutItem[], item: LayoutItem, down: boolean): number {
  const others = items.filter((other) => other !== item && sharesColumn(item, other));
  if (down) {
    const below = others.filter((other) => other.y >= item.y + item.h).sort((a, b) => a.y - b.y)[0];
    return below ? below.y + below.h - item.h + 1 : item.y;
  }
  const above = others.filter((other) => other.y + other.h <= item.y).sort((a, b) => b.y - a.y)[0];
  return above ? above.y : 0;
}

/** Swaps a chart with its adjacent horizontal neighbor; null if there is no such neighbor. */
function swapWithNeighbor(items: LayoutItem[], item: LayoutItem, dx: number): LayoutItem[] | null {
  const other = items.find(
    (other) =>
      other.y < item.y + item.h &&
      item.y < other.y + other.h &&
      (dx < 0 ? other.x + other.w === item.x : item.x + item.w === other.x),
  );
  if (!other) return null;
  const left = Math.min(item.x, other.x);
  const next = items.map((candidate) => {
    if (candidate === item) return { ...candidate, x: dx < 0 ? left : left + other.w };
    return candidate === other ? { ...candidate, x: dx < 0 ? left + item.w : left } : candidate;
  });
  return fromGrid(verticalCompactor.compact(toGrid(next), COLUMNS));
}

/** Returns the layout after Alt+arrow (move) or Shift+Alt+arrow (resize); null for other keys. */
export function layoutAfterKey(
  items: LayoutItem[],
  chart: string,
  key: string,
  resize: boolean,
): LayoutItem[] | null {
  const item = items.find((item) => item.chart === chart);
  const dx = { ArrowLeft: -1, ArrowRight: 1 }[key] ?? 0;
  const down = { ArrowUp: -1, ArrowDown: 1 }[key] ?? 0;
  if (!item || (dx === 0 && down === 0)) return null;
  if (resize) {
    const w = Math.min(Math.max(item.w + dx, W_MIN), COLUMNS - item.x);
    const h = Math.max(item.h + down * H_STEP, H_MIN);
    const next = toGrid(items.map((other) => (other === item ? { ...item, w, h } : other)));
    return fromGrid(verticalCompactor.compact(next, COLUMNS));
  }
  const swapped = dx === 0 ? null : swapWithNeighbor(items, item, dx);
  if (swapped) return swapped;
  const layout = toGrid(items).map((item) => ({ ...item }));
  const moved = layout.find((item) => item.i === chart);
  if (!moved) return null;
  const x = Math.min(Math.max(item.x + dx, 0), COLUMNS - item.w);
  const y = down === 0 ? item.y : nextRow(items, item, down > 0);
  const next = moveElement(layout, moved, x, y, true, false, 'vertical', COLUMNS);
  return fromGrid(verticalCompactor.compact(next, COLUMNS));
}
