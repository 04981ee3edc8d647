import { compact, toNumber, toTime } from '../../ui/format.ts';
import { isIdentifierColumn, type LineAxis } from './axis.ts';
import { grainOf } from './data.ts';
import { axisRange, axisStyle, axisTitle, type ChartInput } from './option.ts';

/** ECharts tick formats, by the time unit that the tick starts. */
const TIME_LABELS = {
  year: '{yyyy}',
  month: '{MMM}',
  day: '{d} {MMM}',
  hour: '{HH}:{mm}',
  minute: '{HH}:{mm}',
  second: '{HH}:{mm}:{ss}',
};
/**
 * Tick formats for an axis that spans a few weeks, on which the first day of a month is labeled like any
 * other day.
 */
const DAY_LABELS = { ...TIME_LABELS, year: '{d} {MMM} {yyyy}', month: '{d} {MMM}' };
/** Tick formats for an axis that spans several months, on which January is a month like any other. */
const MONTH_LABELS = { ...TIME_LABELS, year: '{MMM} {yyyy}' };
/** Tick formats for yearly values. A tick within a year stands for no value. */
const YEAR_LABELS = { year: '{yyyy}', month: ' ', day: ' ' };

const DAY = 86_400_000;
const WEEKS_SPAN = 60 * DAY;
const MONTHS_SPAN = 2 * 365 * DAY;
/** The minimum tick interval by grain, so that ticks are not finer than the data. */
const TICK_MIN = { year: 365 * DAY, month: 28 * DAY, day: DAY, minute: 60_000, second: 1000 };

/** Builds the x axis of a line chart for column `at`. With `bars`, it leaves room at both ends. */
export function lineAxisOption(
  { spec, data, tokens: t }: ChartInput,
  axis: LineAxis,
  at: number,
  bars: boolean,
) {
  const options = spec.display?.xAxis;
  const style = { ...axisStyle(t), ...axisTitle(t, options?.title), splitLine: { show: false } };
  const { axisLabel } = style;
  if (axis.scale === 'category')
    return { type: 'category', data: axis.axisValues.map(({ label }) => label), boundaryGap: bars, ...style };
  if (axis.scale === 'time') {
    const grain = grainOf(data, at);
    const span = (toTime(axis.axisValues.at(-1)?.cell) ?? 0) - (toTime(axis.axisValues[0]?.cell) ?? 0);
    const bySpan = span < WEEKS_SPAN ? DAY_LABELS : span < MONTHS_SPAN ? MONTH_LABELS : TIME_LABELS;
    const formatter = grain === 'year' ? YEAR_LABELS : bySpan;
    return { type: 'time', minInterval: TICK_MIN[grain], ...style, axisLabel: { ...axisLabel, formatter } };
  }
  const numbers = axis.axisValues.map((axisValue) => toNumber(axisValue.cell));
  const write = isIdentifierColumn(data, at) ? String : (value: number) => compact(value);
  return {
    type: 'value',
    ...(numbers.length > 1 ? { min: 'dataMin', max: 'dataMax' } : { scale: true }),
    ...(numbers.every(Number.isInteger) && { minInterval: 1 }),
    ...axisRange(options),
    ...style,
    axisLabel: { ...axisLabel, formatter: (value: number) => write(value) },
  };
}
