import type { Tokens } from '../../ui/theme.ts';
import { text, wrap } from './svgText.ts';

const SIZE = 11;
const LINE_PX = 14;
const PADDING = 12;
const BELOW_PX = 6;

/** The notices of a chart, wrapped to its width. */
export const noticeLines = (notices: string[], width: number) =>
  notices.length === 0 ? [] : wrap(notices.join(' '), width - 2 * PADDING, SIZE);

export const noticesHeight = (lines: string[]) =>
  lines.length === 0 ? 0 : lines.length * LINE_PX + BELOW_PX;

/** Renders the lines at the bottom of a chart that is `height` pixels high. */
export function noticesSvg(lines: string[], height: number, t: Tokens): string {
  const top = Math.max(0, height - noticesHeight(lines));
  return lines
    .map((line, i) => text(PADDING, top + SIZE + i * LINE_PX, line, { size: SIZE, fill: t.warn }))
    .join('');
}
