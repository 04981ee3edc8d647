import { setPlatformAPI } from 'echarts/core';
import { escapeHtml, FONT } from './option.ts';
import { type Measure, setMeasure, textWidth } from './textWidth.ts';

const DEFAULT_SIZE = 12;
const BOLD = 600;

/** Sets the text measurer for this module and for ECharts, which cannot measure text without a browser. */
export function measureWith(measure: Measure) {
  setMeasure(measure);
  setPlatformAPI({
    measureText: (text: string, font?: string) => {
      const size = Number(/([\d.]+)px/.exec(font ?? '')?.[1] ?? DEFAULT_SIZE);
      // ECharts uses the width of this character as the line height.
      if (text === '国') return { width: size };
      const weight = /\b(bold|[1-9]00)\b/.exec(font ?? '')?.[1] ?? '400';
      return { width: measure(text ?? '', size, weight === 'bold' || Number(weight) >= BOLD) };
    },
  });
}

export interface TextStyle {
  size?: number;
  bold?: boolean;
  fill: string;
  /** Whether the text ends at `x` instead of starting there. */
  end?: boolean;
}

/** Renders one line of text with its baseline at `y`. */
export function text(x: number, y: number, content: string, style: TextStyle): string {
  const { size = DEFAULT_SIZE, bold = false, fill, end = false } = style;
  return (
    `<text x="${round(x)}" y="${round(y)}"${end ? ' text-anchor="end"' : ''} fill="${fill}"` +
    ` style="font-size:${size}px;font-family:${FONT};${bold ? `font-weight:${BOLD};` : ''}">${escapeHtml(content)}</text>`
  );
}

export const round = (value: number) => Math.round(value * 100) / 100;

/** Truncates a string with an ellipsis to fit `width`. */
export function truncate(content: string, width: number, size = DEFAULT_SIZE, bold = false): string {
  if (textWidth(content, size, bold) <= width) return content;
  let low = 0;
  let high = Math.min(content.length, Math.ceil(width));
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (textWidth(`${content.slice(0, middle)}…`, size, bold) <= width) low = middle;
    else high = middle - 1;
  }
  return low === 0 ? '' : `${content.slice(0, low).trimEnd()}…`;
}

/** Wraps text into lines no wider than `width`. */
export function wrap(content: string, width: number, size = DEFAULT_SIZE, bold = false): string[] {
  const lines: string[] = [];
  for (const paragraph of content.split('\n')) {
    let line = '';
    for (const word of paragraph.split(/\s+/)) {
      const longer = line === '' ? word : `${line} ${word}`;
      if (line !== '' && textWidth(longer, size, bold) > width) {
        lines.push(line);
        line = word;
      } else line = longer;
    }
    lines.push(truncate(line, width, size, bold));
  }
  return lines;
}
