import type { Tokens } from '../../ui/theme.ts';
import type { ChartPlan } from './plan.ts';
import { text, wrap } from './svgText.ts';

const SIZE = 11;
const LINE_PX = 14;
const PADDING = 12;
const BELOW_PX = 6;

/** A line of a chart's notices, or of its notes, which are no warnings. */
export interface NoticeLine {
  content: string;
  warns: boolean;
}

/** The notices and notes of a chart, wrapped to its width. */
export const noticeLines = (
  { notices, notes }: Pick<ChartPlan, 'notices' | 'notes'>,
  width: number,
): NoticeLine[] =>
  [notices, notes].flatMap((sentences) =>
    sentences.length === 0
      ? []
      : wrap(sentences.join(' '), width - 2 * PADDING, SIZE).map((content) => ({
          content,
          warns: sentences === notices,
        })),
  );

export const noticesHeight = (lines: NoticeLine[]) =>
  lines.length === 0 ? 0 : lines.length * LINE_PX + BELOW_PX;

/** Renders the lines at the bottom of a chart that is `height` pixels high. */
export function noticesSvg(lines: NoticeLine[], height: number, t: Tokens): string {
  const top = Math.max(0, height - noticesHeight(lines));
  return lines
    .map(({ content, warns }, i) =>
      text(PADDING, top + SIZE + i * LINE_PX, content, { size: SIZE, fill: warns ? t.warn : t['text-3'] }),
    )
    .join('');
}
