import type { LayoutItem } from '../../api/types.ts';

/** The height of a dashboard grid row in pixels: 8 for the row plus 12 for the gap. */
export const ROW = 20;
export const GAP = 12;
/** Charts shrink to this fraction of their height, so that another row of cards fits on a page. */
const SHRINK_MIN = 0.78;

/** A card of the dashboard grid, with the way its height may change. */
export interface GridCard extends LayoutItem {
  /** Whether the content scales with the card. */
  flexible: boolean;
  /** The height in pixels below which the content would be cut. */
  needs: number;
}

/** A card with its vertical position on a page, in pixels. */
export interface PlacedCard<Card> {
  card: Card;
  top: number;
  height: number;
}

/** Positions cards from the first of them. Rows with only flexible cards are scaled, and others grow as needed. */
function place<Card extends GridCard>(cards: Card[], scale: number): PlacedCard<Card>[] {
  const edges = [...new Set(cards.flatMap(({ y, h }) => [y, y + h]))].sort((a, b) => a - b);
  const offsets = new Map<number, number>();
  const offsetOf = (edge: number) => offsets.get(edge) ?? 0;
  edges.forEach((edge, i) => {
    const from = edges[i - 1] ?? edge;
    const crossing = cards.filter(({ y, h }) => y < edge && y + h > from);
    const step = (edge - from) * ROW * (crossing.every(({ flexible }) => flexible) ? scale : 1);
    const ending = crossing.filter(({ y, h }) => y + h === edge);
    offsets.set(
      edge,
      Math.max(offsetOf(from) + Math.floor(step), ...ending.map(({ y, needs }) => offsetOf(y) + needs + GAP)),
    );
  });
  return cards.map((card) => ({
    card,
    top: offsetOf(card.y),
    height: offsetOf(card.y + card.h) - offsetOf(card.y) - GAP,
  }));
}

const bottomOf = (placed: PlacedCard<unknown>[]) =>
  Math.max(0, ...placed.map(({ top, height }) => top + height));

/**
 * Distributes cards in reading order over pages of the given heights, as many as fit on each. Cards that start
 * in the same row stay together.
 */
export function gridPages<Card extends GridCard>(cards: Card[], roomOf: (page: number) => number) {
  const pages: PlacedCard<Card>[][] = [];
  for (let rest = cards; rest.length > 0;) {
    const room = roomOf(pages.length);
    const upTo = (row: number) => rest.filter(({ y }) => y <= row);
    const [first = 0, ...rows] = new Set(rest.map(({ y }) => y));
    let last = first;
    for (const row of rows) {
      if (room < Infinity && bottomOf(place(upTo(row), SHRINK_MIN)) > room) break;
      last = row;
    }
    const shown = upTo(last);
    let placed = place(shown, 1);
    for (let scale = 0.99; bottomOf(placed) > room && scale > SHRINK_MIN - 0.01; scale -= 0.01)
      placed = place(shown, Math.max(scale, SHRINK_MIN));
    // No card is higher than a page.
    pages.push(placed.map((item) => ({ ...item, height: Math.min(item.height, room - item.top) })));
    rest = rest.slice(shown.length);
  }
  return pages;
}
