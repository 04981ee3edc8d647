/** Returns a copy of `value` with the changes applied. An undefined value removes its property. */
export function patched<T extends object>(value: T, changes: Partial<NoInfer<T>>): T {
  return Object.fromEntries(Object.entries({ ...value, ...changes }).filter(([, v]) => v !== undefined)) as T;
}

/** Returns a copy of a list in which one item is replaced, or removed if `item` is null. */
export const replaced = <T>(list: T[], index: number, item: T | null): T[] =>
  list.flatMap((old, i) => (i !== index ? [old] : item === null ? [] : [item]));

/** Returns `name`, with the lowest free numeric suffix if it is taken. SQL names ignore case. */
export function freeName(name: string, taken: string[]): string {
  const isTaken = (candidate: string) =>
    taken.some((other) => other.toLowerCase() === candidate.toLowerCase());
  let free = name;
  for (let i = 2; isTaken(free); i++) free = `${name}_${i}`;
  return free;
}
