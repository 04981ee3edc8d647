import type { ChartSpec } from '../../api/types.ts';
import { tokensOf } from '../../ui/theme.ts';
import { buildOption } from '../charts/build.ts';
import type { RenderSpec, ResultData } from '../charts/data.ts';
import type { ChartInput, Mark } from '../charts/option.ts';
import { planChart } from '../charts/plan.ts';
import { measureWith } from '../charts/svgText.ts';
import { cardSvg } from './card.ts';

measureWith((text, size) => text.length * size * 0.55);

const SIZE = { width: 600, height: 300 };

export const result = (types: Record<string, string>, rows: unknown[][]): ResultData => ({
  columns: Object.entries(types).map(([name, type]) => ({ name, type, nullable: true })),
  rows,
});

export const chart = (
  type: ChartSpec['type'],
  encoding: ChartSpec['encoding'],
  more: Partial<RenderSpec> = {},
) => ({ name: 'c', type, encoding, ...more }) as RenderSpec;

interface DrawnSeries {
  name: string;
  type: string;
  stack?: string;
  yAxisIndex: number;
  data: Mark[];
  itemStyle: { color: string };
  lineStyle: { type?: number[] };
}

/** Plans a chart and builds its ECharts series. */
export function draw(spec: RenderSpec, data: ResultData, more: Partial<ChartInput> = {}) {
  const plan = planChart(spec, data, SIZE);
  const option = buildOption({ ...plan, tokens: tokensOf('light'), dark: false, ...SIZE, ...more });
  return { ...plan, option, series: (option?.series ?? []) as unknown as DrawnSeries[] };
}

/** Returns the texts of a chart's card in a report. */
export const reportTexts = (spec: RenderSpec, data: ResultData, { width, height } = SIZE) =>
  [...cardSvg(spec, data, width, height, 'c').matchAll(/>([^<]+)<\/text>/g)].map((match) => match[1]);
