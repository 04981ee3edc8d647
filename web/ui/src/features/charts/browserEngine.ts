import { setPlatformAPI } from 'echarts/core';
import { FONT } from './option.ts';
import { setMeasure } from './textWidth.ts';

export { init } from './engine.ts';

/** ECharts uses the width of this character as the line height of every font. */
const WIDE_CHARACTER = '国';
const FONT_DEFAULT = '12px sans-serif';

let context: CanvasRenderingContext2D | null = null;
let contextFont = '';

/**
 * Measures text as ECharts does, except for the wide character, which is one em wide. Measuring it would make
 * the browser search the system's fonts, which takes longer than rendering a chart.
 */
function measureText(text: string, font = FONT_DEFAULT) {
  const size = text === WIDE_CHARACTER && /([\d.]+)px/.exec(font)?.[1];
  if (size) return { width: Number(size) };
  context ??= document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('The browser cannot render charts, because it provides no canvas.');
  if (font !== contextFont) context.font = font;
  contextFont = font;
  return context.measureText(text);
}

setPlatformAPI({ measureText });
setMeasure((text, size, bold) => measureText(text, `${bold ? 600 : 400} ${size}px ${FONT}`).width);
