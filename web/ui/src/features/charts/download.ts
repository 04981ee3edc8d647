import { use } from 'echarts/core';
import { SVGRenderer } from 'echarts/renderers';
import type { ChartSpec } from '../../api/types.ts';
import { saveFile } from '../../ui/saveFile.ts';
import { tokensOf } from '../../ui/theme.ts';
import { buildOption } from './build.ts';
import { shownColors } from './colors.ts';
import type { RenderSpec, ResultData } from './data.ts';
import { describeFilters } from './describeFilters.ts';
import { loadAssets, loadEngine } from './loadEngine.ts';
import { escapeHtml, FONT } from './option.ts';
import { planChart } from './plan.ts';
import { noticeLines, noticesHeight, noticesSvg } from './svgNotices.ts';

use([SVGRenderer]);

const WIDTH = 960;
const HEIGHT = 540;
const HEADER_HEIGHT = 40;
const PIXEL_RATIO = 2;

/** Derives a file name that is valid on every operating system. */
export const fileName = (title: string) =>
  title
    .replace(/[^\p{L}\p{N} _-]+/gu, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, 80) || 'chart';

/** Renders a chart and its title as SVG. Always uses the light theme, because images go into documents. */
export async function svgOf(chart: RenderSpec, data: ResultData): Promise<string> {
  const { init } = await loadEngine(chart.type);
  await loadAssets(chart, data);
  const t = tokensOf('light');
  const colors = shownColors.get(data);
  const plan = planChart(chart, data, { width: WIDTH, height: HEIGHT - HEADER_HEIGHT });
  const filters = describeFilters(chart, chart.titles).map((filter) => `${filter}.`);
  const lines = noticeLines({ ...plan, notes: [...filters, ...plan.notes] }, WIDTH);
  const size = { width: WIDTH, height: HEIGHT - HEADER_HEIGHT - noticesHeight(lines) };
  const instance = init(null, null, { renderer: 'svg', ssr: true, ...size });
  const option = buildOption({ spec: plan.spec, data: plan.data, tokens: t, dark: false, colors, ...size });
  if (option) instance.setOption(option);
  const inner = instance.renderToSVGString().replace('<svg ', `<svg y="${HEADER_HEIGHT}" `);
  instance.dispose();
  const title = escapeHtml(chart.title ?? chart.name);
  const subtitle = chart.subtitle
    ? `<tspan dx="8" font-weight="400" fill="${t['text-3']}">${escapeHtml(chart.subtitle)}</tspan>`
    : '';
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}">` +
    `<rect width="100%" height="100%" fill="${t.surface}"/>` +
    `<text x="16" y="26" font-family="${FONT}" font-size="15" font-weight="600" fill="${t.text}">${title}${subtitle}</text>` +
    `${inner}${noticesSvg(lines, HEIGHT, t)}</svg>`
  );
}

function pngOf(svg: string): Promise<Blob> {
  return new Promise((resolve, reject) => {
    const image = new Image();
    image.onload = () => {
      const canvas = Object.assign(document.createElement('canvas'), {
        width: WIDTH * PIXEL_RATIO,
        height: HEIGHT * PIXEL_RATIO,
      });
      canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
      canvas.toBlob(
        (blob) => (blob ? resolve(blob) : reject(new Error('The image could not be rendered.'))),
        'image/png',
      );
    };
    image.onerror = () => reject(new Error('The image could not be rendered.'));
    image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  });
}

/** Saves a CSV or Excel file that the server generated. */
export const saveRows = (type: 'CSV' | 'Excel', chart: ChartSpec, file: Blob) =>
  saveFile(`${fileName(chart.title ?? chart.name)}.${type === 'CSV' ? 'csv' : 'xlsx'}`, file, file.type);

/** Saves a chart as an image. */
export async function saveChart(type: 'PNG' | 'SVG', chart: RenderSpec, data: ResultData) {
  const name = fileName(chart.title ?? chart.name);
  if (type === 'SVG') saveFile(`${name}.svg`, await svgOf(chart, data), 'image/svg+xml');
  else saveFile(`${name}.png`, await pngOf(await svgOf(chart, data)), 'image/png');
}
