const valuesOf = (row: Element | null | undefined) => [...(row?.querySelectorAll('td') ?? [])];

/** Moves the focus from a cell of a pivot table in the direction of an arrow key. Returns whether it did. */
export function moveCellFocus(cell: HTMLTableCellElement, key: string): boolean {
  const row = cell.parentElement;
  const cells = valuesOf(row);
  const at = cells.indexOf(cell);
  const next = {
    ArrowLeft: cells[at - 1],
    ArrowRight: cells[at + 1],
    ArrowUp: valuesOf(row?.previousElementSibling)[at],
    ArrowDown: valuesOf(row?.nextElementSibling)[at],
    Home: cells[0],
    End: cells.at(-1),
  }[key];
  next?.focus();
  return next !== undefined;
}
