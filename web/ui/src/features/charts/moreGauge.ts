import { percent } from '../../ui/format.ts';
import {
  constantText,
  encoded,
  formatted,
  labelOf,
  measureName,
  numberAt,
  type RenderSpec,
  type ResultData,
  withUnit,
} from './data.ts';
import { tooltipLabel } from './incomplete.ts';
import {
  baseOption,
  type ChartInput,
  cursorOf,
  FADED,
  FONT,
  gridOption,
  isFaded,
  type Option,
  tooltipHtml,
  tooltipStyle,
} from './option.ts';
import {
  byColumns,
  counted,
  type PlanState,
  refuseDuplicates,
  requireNumbers,
  type Viewport,
} from './planRows.ts';
import { textWidth, widestLabel } from './textWidth.ts';

const ROW_PX_MIN = 15;
const ROWS_MAX = 60;

/** The value of a row and its target. `share` is null unless the target is greater than zero. */
function progressOf(spec: RenderSpec, data: ResultData, cells: unknown[]) {
  const e = encoded(spec, data);
  const value = numberAt(cells, e.value);
  const target = e.compare >= 0 ? numberAt(cells, e.compare) : (spec.display?.gauge?.target ?? null);
  return { value, target, share: value !== null && target !== null && target > 0 ? value / target : null };
}

/** Plans a gauge: its first row, or with `x` as many rows as fit. */
export function planGauge(state: PlanState, { height }: Viewport): number[] {
  const { spec, data, e, notices } = state;
  const bars = Boolean(spec.encoding?.x);
  requireNumbers(state, [e.value]);
  if (bars) refuseDuplicates(state, byColumns(e.x), [e.x], [e.value, e.compare]);
  const max = !bars ? 1 : height ? Math.max(1, Math.floor((height - 20) / ROW_PX_MIN)) : ROWS_MAX;
  if (state.rows.length > max)
    notices.push(`Showing the first ${max > 1 ? `${max} ` : ''}of ${counted(state.rows.length, 'row')}.`);
  state.rows = state.rows.slice(0, max);
  const lacking = state.rows.filter(({ cells }) => (progressOf(spec, data, cells).target ?? 0) <= 0).length;
  if (e.compare < 0 && spec.display?.gauge?.target == null)
    notices.push('Set a target to show the progress.');
  else if (lacking > 0)
    notices.push(`No progress is shown for ${counted(lacking, 'target')} of null, zero or less.`);
  return [e.value, e.compare];
}

/** Formats a share of the target. A target that is not reached is never rounded to 100%. */
const shareText = (share: number) => percent(share < 1 ? Math.min(share, 0.999) : share);

type Plan = Pick<ChartInput, 'spec' | 'data'>;

function describe({ spec, data }: Plan, cells: unknown[]) {
  const { value, target, share } = progressOf(spec, data, cells);
  const write = spec.encoding?.compare ? withUnit : constantText;
  const progress = share === null || target === null ? '' : `${shareText(share)} of ${write(spec, target)}`;
  return { value, target, share, amount: withUnit(spec, value), progress };
}

/** Describes the progress of a row: `68.2% of $2,000.00`. Empty without a target. */
export const progressText = (plan: Plan, cells: unknown[]) => describe(plan, cells).progress;

const fillOf = ({ tokens: t }: ChartInput, share: number | null) => t.cat[(share ?? 0) >= 1 ? 2 : 0];

function tooltipOf(input: ChartInput) {
  const { spec, data, tokens: t } = input;
  const e = encoded(spec, data);
  return {
    ...tooltipStyle(t),
    formatter: (p: { data: { row?: number } }) => {
      const cells = data.rows[p.data.row ?? 0] ?? [];
      const { amount, progress } = describe(input, cells);
      const head = spec.encoding?.x ? tooltipLabel(data, cells, e.x) : measureName(data, e.value);
      return tooltipHtml(head, [amount, progress].filter(Boolean));
    },
  };
}

/** Builds a line of text whose baseline is at `y`, at the largest size up to `sizeMax` that fits `room`. */
function line(content: string, x: number, y: number, room: number, sizeMax: number, style: object) {
  const bold = sizeMax > 12;
  const size = Math.floor(Math.min(sizeMax, (sizeMax * room) / (textWidth(content, sizeMax, bold) || 1)));
  const font = { fontSize: size, fontFamily: FONT, fontWeight: bold ? 600 : 400 };
  return {
    type: 'text',
    x,
    y,
    silent: true,
    style: { text: content, verticalAlign: 'bottom', ...font, ...style },
  };
}

function arcOption(input: ChartInput, cells: unknown[]): Option {
  const { tokens: t, width, height } = input;
  const { share, amount, progress } = describe(input, cells);
  const radius = Math.max(20, Math.min(width / 2 - 16, height - 44, 170));
  const [x, y] = [width / 2, (height + radius - 28) / 2];
  const filled = Math.min(1, Math.max(0, share ?? 0));
  return {
    ...baseOption(t),
    tooltip: tooltipOf(input),
    graphic: [
      line(amount, x, y, radius * 1.4, 28, { align: 'center', fill: t.text }),
      line(progress, x, y + 22, width - 24, 12, { align: 'center', fill: t['text-2'] }),
    ],
    series: [
      {
        type: 'pie',
        center: [x, y],
        radius: [radius * 0.8, radius],
        startAngle: 180,
        endAngle: 0,
        cursor: cursorOf(input),
        label: { show: false },
        emphasis: { disabled: true },
        data: [
          { value: filled, row: 0, itemStyle: { color: fillOf(input, share) } },
          { value: 1 - filled, itemStyle: { color: t.line } },
        ],
      },
    ],
  };
}

/** Builds bars that end at the target, or at the largest share if that is beyond it. */
function progressBars(input: ChartInput, thickness: number) {
  const { data, tokens: t } = input;
  const shares = data.rows.map((cells) => describe(input, cells).share);
  const max = Math.max(1, ...shares.map((share) => share ?? 0));
  const target = { symbol: 'none', silent: true, label: { show: false }, data: [{ xAxis: 1 }] };
  return {
    xAxis: { type: 'value', show: false, min: 0, max },
    series: [
      {
        type: 'bar',
        barMaxWidth: thickness,
        barCategoryGap: '38%',
        showBackground: true,
        backgroundStyle: { color: t.line, borderRadius: 2 },
        cursor: cursorOf(input),
        markLine: max > 1 ? { ...target, lineStyle: { color: t.text, type: [3, 3] } } : undefined,
        data: shares.map((share, row) => ({
          value: Math.max(0, share ?? 0),
          row,
          at: [Math.max(0, share ?? 0), row],
          itemStyle: {
            color: fillOf(input, share),
            borderRadius: 2,
            opacity: isFaded(input, data.rows[row] ?? []) ? FADED : 1,
          },
        })),
      },
    ],
  };
}

function singleBarOption(input: ChartInput, cells: unknown[]): Option {
  const { tokens: t, width, height } = input;
  const { amount, progress } = describe(input, cells);
  const top = Math.max(0, height / 2 - 42);
  return {
    ...baseOption(t),
    tooltip: tooltipOf(input),
    graphic: [
      line(amount, 12, top + 26, width - 24, 24, { fill: t.text }),
      line(progress, 12, top + 66, width - 24, 12, { fill: t['text-2'] }),
    ],
    grid: { left: 12, right: 12, top: top + 30, height: 20, outerBoundsMode: 'none' },
    yAxis: { type: 'category', show: false, data: [''] },
    ...progressBars(input, 12),
  };
}

function barsOption(input: ChartInput): Option {
  const { spec, data, tokens: t, width } = input;
  const { x } = encoded(spec, data);
  const names = data.rows.map((cells) => labelOf(data, cells, x));
  const textsOf = (short: boolean) =>
    data.rows.map((cells) => {
      const { value, target, share } = describe(input, cells);
      const amount = formatted(spec, value, short);
      return share === null ? amount : `${amount} of ${formatted(spec, target, short)} · ${shareText(share)}`;
    });
  const texts = textsOf(widestLabel(textsOf(false)) > width * 0.35);
  const axis = (labels: string[], style: object) => ({
    type: 'category',
    data: labels,
    inverse: true,
    axisLine: { show: false },
    axisTick: { show: false },
    axisLabel: { interval: 0, color: t['text-2'], fontSize: 11, ...style },
  });
  return {
    ...baseOption(t),
    tooltip: tooltipOf(input),
    grid: gridOption({ left: 12, right: 12, top: 6, bottom: 8 }),
    yAxis: [
      axis(names, { width: Math.min(widestLabel(names) + 4, width * 0.35), overflow: 'truncate' }),
      { ...axis(texts, {}), position: 'right' },
    ],
    ...progressBars(input, 16),
  };
}

/** Builds the option of a Gauge: an arc or a bar for a single value, and a bar for each value of `x`. */
export function gaugeOption(input: ChartInput): Option {
  const { spec, data } = input;
  const [first = []] = data.rows;
  if (spec.encoding?.x) return barsOption(input);
  return (spec.display?.gauge?.shape === 'Bar' ? singleBarOption : arcOption)(input, first);
}
