import { compact, dataTime, timePart, toNumber } from '../../ui/format.ts';
import { addPeriods, DAY, type Period, periodLabel } from '../../ui/periods.ts';
import { isIdentifierColumn, type LineAxis } from './axis.ts';
import { grainOf, type ResultData, timeAt } from './data.ts';
import { axisRange, axisStyle, axisTitle, type ChartInput } from './option.ts';
import { widestLabel } from './textWidth.ts';

/** Up to this span, the first day of a month is labeled like any other day. */
const WEEKS_SPAN = 60 * DAY;
/** Up to this span, January is labeled like any other month. */
const MONTHS_SPAN = 2 * 365 * DAY;
/** The minimum tick interval by grain, so that ticks are not finer than the data. */
const TICK_MIN = { year: 365 * DAY, month: 28 * DAY, day: DAY, minute: 60_000, second: 1000 };

/** Labels a tick by the largest unit that it starts, on an axis of `span` milliseconds. */
export function tickLabel(time: number, span: number): string {
  if (time % DAY !== 0) return timePart[time % 60_000 === 0 ? 'minute' : 'second'](time);
  const date = new Date(time);
  if (date.getUTCDate() > 1) return timePart.day(time);
  if (date.getUTCMonth() > 0) return timePart[span < WEEKS_SPAN ? 'day' : 'month'](time);
  return dataTime(time, span < WEEKS_SPAN ? 'day' : span < MONTHS_SPAN ? 'month' : 'year');
}

/** The round numbers of periods between two ticks. */
const STEPS = { Month: [1, 2, 3, 6, 12], Quarter: [1, 2, 4], Year: [1] };
const YEAR_STEPS = [2, 5, 10, 20, 50, 100, 200, 500, 1000];
const TICK_GAP_PX = 14;
const MONTH_MILLIS = 30.44 * DAY;

/** Places the ticks on the starts of periods, which ECharts cannot do for quarters and fiscal years. */
function periodTicks(
  data: ResultData,
  period: keyof typeof STEPS,
  first: number,
  last: number,
  room: number,
) {
  const perYear = STEPS[period].at(-1) ?? 1;
  const months = 12 / perYear;
  const count = Math.round((last - first) / MONTH_MILLIS / months) + 1;
  const full = (time: number) => periodLabel(time, period, data.calendar);
  const fit = Math.max(2, room / (widestLabel([full(first), full(last)]) + TICK_GAP_PX));
  const steps = [...STEPS[period], ...YEAR_STEPS.map((years) => years * perYear)];
  const step = steps.find((candidate) => count / candidate <= fit) ?? count;
  const firstMonth = period === 'Month' ? 0 : (data.calendar?.fiscalYearStartMonth ?? 1) - 1;
  const start = new Date(first);
  const index = Math.floor((start.getUTCFullYear() * 12 + start.getUTCMonth() - firstMonth) / months);
  const ticks: number[] = [];
  for (let i = (step - (index % step)) % step; i < count; i += step) ticks.push(addPeriods(first, period, i));
  const hasYear = (time: number) =>
    period !== 'Month' || time === ticks[0] || new Date(time).getUTCMonth() === 0;
  return { customValues: ticks, formatter: (time: number) => (hasYear(time) ? full : timePart.month)(time) };
}

const INFERRED: Record<string, Period> = { year: 'Year', month: 'Month' };

/** Builds the x axis of a line chart for column `at`. With `bars`, it leaves room at both ends. */
export function lineAxisOption(
  { spec, data, tokens: t, width }: ChartInput,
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
    const [first = 0, last = 0] = [0, -1].map((i) => timeAt(data, axis.axisValues.at(i)?.cell, at) ?? 0);
    const period = data.periods?.[at] ?? INFERRED[grain];
    // The calendar does not apply to years that a SQL query has computed.
    const calendar = data.periods?.[at] ? data.calendar : undefined;
    const labels =
      period === 'Month' || period === 'Quarter' || period === 'Year'
        ? periodTicks({ ...data, calendar }, period, first, last, width * 0.8)
        : { formatter: (time: number) => tickLabel(time, last - first) };
    return { type: 'time', minInterval: TICK_MIN[grain], ...style, axisLabel: { ...axisLabel, ...labels } };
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
