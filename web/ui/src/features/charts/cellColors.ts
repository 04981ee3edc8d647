import { compareNumerals } from '../../ui/decimals.ts';
import { toNumber } from '../../ui/format.ts';
import type { Tokens } from '../../ui/theme.ts';
import { mixColors } from './colors.ts';
import { columnAt, constantText, measureName, type RenderSpec, type ResultData, withUnit } from './data.ts';
import { isTotalRow } from './grouping.ts';
import { specOf } from './measures.ts';

export type CellColors = NonNullable<NonNullable<RenderSpec['display']>['cellColors']>[number];
export type ColorRule = NonNullable<CellColors['rules']>[number];

/** The colors of a cell's background and text. */
export interface CellStyle {
  background: string;
  color: string;
}

export const OPERATORS: Record<ColorRule['operator'], string> = {
  LessThan: 'less than',
  AtMost: 'at most',
  Equal: 'equal to',
  AtLeast: 'at least',
  GreaterThan: 'greater than',
};

const RULE_TOKENS = {
  Green: ['ok-soft', 'ok'],
  Amber: ['warn-soft', 'warn'],
  Red: ['bad-soft', 'bad'],
  Blue: ['accent-soft', 'accent-text'],
  Gray: ['hover', 'text-2'],
} as const;

export const RULE_COLORS = Object.keys(RULE_TOKENS) as ColorRule['color'][];

/** The share of the hue in the strongest shade. Text keeps a contrast above 4.5:1 on it in both themes. */
const SHADE_MAX = 0.45;

function matches({ operator, value, text }: ColorRule, cell: unknown): boolean {
  if (cell === null || cell === undefined) return false;
  if (text != null) return String(cell).toLowerCase() === text.toLowerCase();
  const number = toNumber(cell);
  if (number === null || value == null) return false;
  const order = typeof cell === 'string' ? compareNumerals(cell, String(value)) : number - value;
  if (order === 0) return operator === 'Equal' || operator === 'AtMost' || operator === 'AtLeast';
  return order < 0
    ? operator === 'LessThan' || operator === 'AtMost'
    : operator === 'GreaterThan' || operator === 'AtLeast';
}

/** Returns the colored columns with the range of their numbers. Totals would dwarf the other rows. */
const coloredColumns = (spec: RenderSpec, data: ResultData) =>
  (spec.display?.cellColors ?? []).flatMap((colors) => {
    const at = columnAt(data, colors.column);
    let [low, high] = [Infinity, -Infinity];
    for (const row of colors.scale ? data.rows : []) {
      const value = isTotalRow(data, row) ? null : toNumber(row[at]);
      if (value !== null) [low, high] = [Math.min(low, value), Math.max(high, value)];
    }
    return at < 0 ? [] : { ...colors, at, low, high };
  });

/** Returns a function that gives the conditional colors of a cell, if it has any. Totals have none. */
export function cellPainter(spec: RenderSpec, data: ResultData, t: Tokens) {
  const columns = new Map(coloredColumns(spec, data).map((column) => [column.at, column]));
  return (row: unknown[] | undefined, at: number): CellStyle | undefined => {
    const column = columns.get(at);
    if (!column || !row || isTotalRow(data, row)) return undefined;
    const { rules, scale, low, high } = column;
    const rule = rules?.find((candidate) => matches(candidate, row[at]));
    if (rule) return { background: t[RULE_TOKENS[rule.color][0]], color: t[RULE_TOKENS[rule.color][1]] };
    const value = toNumber(row[at]);
    if (!scale || value === null) return undefined;
    const diverging = scale === 'Diverging';
    const share = (diverging ? Math.abs(value) / Math.max(-low, high) : (value - low) / (high - low)) || 0;
    const hue = t.cat[Number(diverging && value < 0)] ?? '';
    return { background: mixColors(t.surface, hue, share * SHADE_MAX), color: t.text };
  };
}

/** Explains the colors of each column in words, so that the meaning does not depend on color alone. */
export const cellColorNotes = (spec: RenderSpec, data: ResultData) =>
  coloredColumns(spec, data).flatMap(({ at, column, rules = [], scale, low, high }) => {
    const listed = spec.columns?.find(({ name }) => name === column);
    const own = specOf({ name: spec.name, type: spec.type, formats: spec.formats }, data, at);
    const styled = listed?.format ? { ...own, format: listed.format } : own;
    const write = (value: number) => withUnit(styled, value);
    const parts = rules.map(
      ({ color, operator, value, text }) =>
        `${color.toLowerCase()} if ${text ?? `${OPERATORS[operator]} ${constantText(styled, value ?? 0)}`}`,
    );
    if (scale === 'Diverging') parts.push('blue above zero and orange below');
    else if (scale && low < high) parts.push(`shaded from ${write(low)} to ${write(high)}`);
    return parts.length > 0 ? `${listed?.title ?? measureName(data, at)}: ${parts.join('; ')}.` : [];
  });
