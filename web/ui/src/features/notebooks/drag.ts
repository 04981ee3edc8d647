/** A custom drag type, so that cells accept only other cells. */
const TYPE = 'application/x-weir-cell';

/** Returns the props of a cell's drag handle. */
export const dragHandle = (name: string) => ({
  draggable: true,
  onDragStart: (event: React.DragEvent) => {
    event.dataTransfer.setData(TYPE, name);
    event.dataTransfer.effectAllowed = 'move';
  },
});

const isBelow = (event: React.DragEvent<HTMLElement>) => {
  const { top, height } = event.currentTarget.getBoundingClientRect();
  return event.clientY > top + height / 2;
};

/** Returns the props of a drop target. A line shows where the cell would be inserted. */
export const dropTarget = (target: string, drop: (name: string, target: string, below: boolean) => void) => ({
  onDragOver: (event: React.DragEvent<HTMLElement>) => {
    if (!event.dataTransfer.types.includes(TYPE)) return;
    event.preventDefault();
    event.currentTarget.dataset.drop = isBelow(event) ? 'below' : 'above';
  },
  onDragLeave: (event: React.DragEvent<HTMLElement>) => {
    delete event.currentTarget.dataset.drop;
  },
  onDrop: (event: React.DragEvent<HTMLElement>) => {
    delete event.currentTarget.dataset.drop;
    const name = event.dataTransfer.getData(TYPE);
    if (!name) return;
    event.preventDefault();
    drop(name, target, isBelow(event));
  },
});
