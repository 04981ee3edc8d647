import { use } from 'echarts/core';
import { SVGRenderer } from 'echarts/renderers';
import type { ChartSpec } from '../../api/types.ts';
import { saveFile } from '../../ui/saveFile.ts';
import { tokensOf } from '../../ui/theme.ts';
import { noticeLines, noticesHeight, noticesSvg } from '../pictures/notices.ts';
import { buildOption, loadEngine } from './build.ts';
import type { ResultData } from './data.ts';
import { escapeHtml, FONT } from './option.ts';
import { planChart } from './plan.ts';

use([SVGRenderer]);

const WIDTH = 960;
const HEIGHT = 540;
const HEAD = 40;
const SHARPNESS = 2;

/** Derives a file name that is valid on every operating system. */
export const fileName = (title: string) =>
  title
    .replace(/[^\p{L}\p{N} _-]+/gu, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, 80) || 'chart';

/** Renders a chart and its title as SVG. Always uses the light theme, because images go into documents. */
export async function svgOf(chart: ChartSpec, data: ResultData): Promise<string> {
  const { init } = await loadEngine(chart.type);
  const t = tokensOf('light');
  const plan = planChart(chart, data, { width: WIDTH, height: HEIGHT - HEAD });
  const lines = noticeLines(plan.notices, WIDTH);
  const size = { width: WIDTH, height: HEIGHT - HEAD - noticesHeight(lines) };
  const drawing = init(null, null, { renderer: 'svg', ssr: true, ...size });
  const option = buildOption({ spec: plan.spec, data: plan.data, tokens: t, dark: false, ...size });
  if (option) drawing.setOption(option);
  const inner = drawing.renderToSVGString().replace('<svg ', `<svg y="${HEAD}" `);
  drawing.dispose();
  const title = escapeHtml(chart.title ?? chart.name);
  const small = chart.subtitle
    ? `<tspan dx="8" font-weight="400" fill="${t['text-3']}">${escapeHtml(chart.subtitle)}</tspan>`
    : '';
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}">` +
    `<rect width="100%" height="100%" fill="${t.surface}"/>` +
    `<text x="16" y="26" font-family="${FONT}" font-size="15" font-weight="600" fill="${t.text}">${title}${small}</text>` +
    `${inner}${noticesSvg(lines, HEIGHT, t)}</svg>`
  );
}

function pngOf(svg: string): Promise<Blob> {
  return new Promise((resolve, reject) => {
    const picture = new Image();
    picture.onload = () => {
      const canvas = Object.assign(document.createElement('canvas'), {
        width: WIDTH * SHARPNESS,
        height: HEIGHT * SHARPNESS,
      });
      canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height);
      canvas.toBlob(
        (blob) => (blob ? resolve(blob) : reject(new Error('The image could not be rendered.'))),
        'image/png',
      );
    };
    picture.onerror = () => reject(new Error('The image could not be rendered.'));
    picture.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  });
}

/** Saves a CSV or Excel file that the server generated. */
export const saveRows = (type: 'CSV' | 'Excel', chart: ChartSpec, file: Blob) =>
  saveFile(`${fileName(chart.title ?? chart.name)}.${type === 'CSV' ? 'csv' : 'xlsx'}`, file, file.type);

/** Saves a chart as an image. */
export async function saveChart(type: 'PNG' | 'SVG', chart: ChartSpec, data: ResultData) {
  const name = fileName(chart.title ?? chart.name);
  if (type === 'SVG') saveFile(`${name}.svg`, await svgOf(chart, data), 'image/svg+xml');
  else saveFile(`${name}.png`, await pngOf(await svgOf(chart, data)), 'image/png');
}
