/** Focuses an element that the next render creates or moves, unless the user focuses another one first. */
export function focusAfterRender(find: () => HTMLElement | null | undefined) {
  const before = document.activeElement;
  requestAnimationFrame(() => {
    if (document.activeElement === before || document.activeElement === document.body) find()?.focus();
  });
}
