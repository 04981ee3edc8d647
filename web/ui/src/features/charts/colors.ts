import type { ResultData } from './data.ts';
import type { ChartInput } from './option.ts';
import { storedLabel } from './storedLabels.ts';

/** The names of the palette's colors, in the order of the `cat` tokens. */
export const COLOR_NAMES = ['Blue', 'Orange', 'Green', 'Magenta', 'Sky', 'Olive', 'Gray', 'Brown'];
const GRAY = COLOR_NAMES.indexOf('Gray');
/** The palette entries in the order of their use. Gray is last, because it usually stands for Other. */
const ORDER = [...COLOR_NAMES.keys()].sort((a, b) => Number(a === GRAY) - Number(b === GRAY));
/** Further colors are the palette's, mixed with this fraction of the background for each round. */
const TINT = 0.35;

/** The colors that values have been given, so that they keep them across charts and filters. */
export interface ColorMemory {
  /** The slot, an index in the order of use, by label. */
  slots: Map<string, number>;
  /** The slots that are in use, by column name. */
  used: Map<string, Set<number>>;
}

export const newColorMemory = (): ColorMemory => ({ slots: new Map(), used: new Map() });

/** The memory with which each result is shown, so that a downloaded image has the colors of the page. */
export const shownColors = new WeakMap<ResultData, ColorMemory>();

type Palette = ChartInput['tokens'];

/** Resolves a palette name or `#rrggbb`. */
export const namedColor = (t: Palette, color: string) => t.cat[COLOR_NAMES.indexOf(color)] ?? color;

function slotColor(t: Palette, slot: number): string {
  const color = t.cat[ORDER[slot % ORDER.length] ?? 0] ?? '';
  const share = (Math.floor(slot / ORDER.length) % 3) * TINT;
  return share === 0 ? color : mixColors(color, t.surface, share);
}

/** Mixes a color (`#rrggbb`) with the fraction `share` of another. */
export function mixColors(color: string, other: string, share: number): string {
  const channel = (hex: string, at: number) => Number.parseInt(hex.slice(at, at + 2), 16);
  const mixed = [1, 3, 5].map((at) => channel(color, at) * (1 - share) + channel(other, at) * share);
  return `#${mixed.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

const slotOfName = (color: string) => ORDER.indexOf(COLOR_NAMES.indexOf(color));

function firstFree(isTaken: (slot: number) => boolean): number {
  let slot = 0;
  while (isTaken(slot)) slot++;
  return slot;
}

/** Returns the given colors, and the palette's first unused ones where a color is undefined. */
export function colorsInOrder(t: Palette, given: (string | undefined)[]): string[] {
  const taken = new Set(given.map((color) => slotOfName(color ?? '')));
  return given.map((color) => {
    if (color) return namedColor(t, color);
    const slot = firstFree((candidate) => taken.has(candidate));
    taken.add(slot);
    return slotColor(t, slot);
  });
}

/** Returns the color that the chart's options give a value; undefined if they give it none. */
export function configuredColor(
  { spec, data, tokens }: ChartInput,
  at: number,
  label: string,
): string | undefined {
  const color = spec.display?.colors?.find(({ value }) => value === storedLabel(data, at, label))?.color;
  return color && namedColor(tokens, color);
}

/**
 * Returns a distinct color for each label of column `at`. A label keeps the color that it has had before,
 * unless another label of this chart has it. New labels are colored in alphabetical order, so that the row
 * order does not matter.
 */
export function valueColors(input: ChartInput, at: number, labels: string[]): string[] {
  const { spec, data, tokens: t, colors: memory = newColorMemory() } = input;
  const column = data.columns[at]?.name ?? '';
  const used = memory.used.get(column) ?? new Set();
  memory.used.set(column, used);
  const given = new Map(
    spec.display?.colors?.map(({ value, color }) => [
      labels.find((label) => storedLabel(data, at, label) === value) ?? value,
      color,
    ]),
  );
  if (data.other !== undefined && labels.includes(data.other) && !given.has(data.other))
    given.set(data.other, 'Gray');
  const taken = new Set([...given.values()].map(slotOfName));
  const slots = new Map<string, number>();
  const assign = (label: string, slot: number) => {
    slots.set(label, slot);
    taken.add(slot);
    used.add(slot);
    if (!memory.slots.has(label)) memory.slots.set(label, slot);
  };
  const free = labels.filter((label) => !given.has(label)).sort();
  for (const label of free) {
    const slot = memory.slots.get(label);
    if (slot !== undefined && !taken.has(slot)) assign(label, slot);
  }
  for (const label of free.filter((candidate) => !slots.has(candidate))) {
    const unused = firstFree((slot) => taken.has(slot) || used.has(slot));
    assign(label, unused < ORDER.length ? unused : firstFree((slot) => taken.has(slot)));
  }
  return labels.map((label) => {
    const color = given.get(label);
    return color ? namedColor(t, color) : slotColor(t, slots.get(label) ?? 0);
  });
}
