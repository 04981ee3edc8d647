/** Compares two JSON values, ignoring key order. */
export function isSame(a: unknown, b: unknown): boolean {
  const ordered = (_: string, value: unknown) =>
    value !== null && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([x], [y]) => (x < y ? -1 : 1)))
      : value;
  return JSON.stringify(a, ordered) === JSON.stringify(b, ordered);
}

interface Titled {
  name: string;
  title?: string | null;
}

/** Describes the added, changed and removed items, one per line. */
export function changesOf<T extends Titled>(noun: string, before: T[], after: T[]): string[] {
  const named = (item: Titled) => `${noun} “${item.title || item.name}”`;
  const addedOrChanged = after.flatMap((item) => {
    const other = before.find(({ name }) => name === item.name);
    if (!other) return [`${named(item)} was added`];
    return isSame(other, item) ? [] : [`${named(item)} was changed`];
  });
  const removed = before.filter(({ name }) => !after.some((item) => item.name === name));
  return [...addedOrChanged, ...removed.map((item) => `${named(item)} was removed`)];
}
