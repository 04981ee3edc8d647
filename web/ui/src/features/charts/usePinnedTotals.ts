import { type RefObject, useLayoutEffect } from 'react';

/** The share of a pivot table's width that its pinned totals may cover. */
const SHARE_MAX = 0.42;
/** The horizontal padding of a cell in pivot.css. */
const PADDING_PIXELS = 10;

function pin(region: HTMLElement) {
  const cells = [...region.querySelectorAll<HTMLElement>('tbody tr:first-child [data-total]')];
  const widths = cells.map((cell) => cell.getBoundingClientRect().width);
  const sum = (from: number, to?: number) => widths.slice(from, to).reduce((all, width) => all + width, 0);
  const count = widths.filter((_, i) => sum(0, i + 1) <= region.clientWidth * SHARE_MAX).length;
  // The offsets of the totals that do not fit are negative, so that these stay out of view.
  for (const i of widths.keys())
    region.style.setProperty(`--total-${i}`, count === 0 ? 'auto' : `${sum(0, count) - sum(0, i + 1)}px`);
  region.style.setProperty('--total-align', count < widths.length ? 'left' : 'center');
  region.style.scrollPaddingRight = `${sum(0, count)}px`;
  coverCutColumn(region);
}

/** Hides the column that is partly under the totals, because the start of a number reads as another number. */
function coverCutColumn(region: HTMLElement) {
  const row = region.querySelector('tbody tr');
  const start = row?.querySelector('th')?.getBoundingClientRect().right ?? 0;
  const end = row?.querySelector('[data-total]')?.getBoundingClientRect().left ?? 0;
  const cut = [...(row?.querySelectorAll('td:not([data-total])') ?? [])]
    .map((cell) => cell.getBoundingClientRect())
    .find(({ left, right, width }) => left < end && right > end + PADDING_PIXELS && width < end - start);
  region.style.setProperty('--cut', `${cut ? end - cut.left : 0}px`);
}

/** Keeps as many of the total columns in view as there is room for. They need the props of `pinned`. */
export function usePinnedTotals(region: RefObject<HTMLElement | null>) {
  useLayoutEffect(() => {
    const element = region.current;
    if (!element) return;
    const observer = new ResizeObserver(() => pin(element));
    for (const observed of [element, ...element.children]) observer.observe(observed);
    const onScroll = () => coverCutColumn(element);
    element.addEventListener('scroll', onScroll, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', onScroll);
    };
  }, [region]);
}

/** Returns the props of a cell that ends with the total of measure number `measure`. */
export const pinned = (measure: number) => ({
  'data-total': measure,
  style: { right: `var(--total-${measure})` },
});
