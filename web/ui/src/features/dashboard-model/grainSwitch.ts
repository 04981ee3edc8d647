import type { ChartSpec } from '../../api/types.ts';
import { asPeriod, type Period } from '../../ui/periods.ts';
import { titleForGrain } from './grainTitle.ts';

// The server's `GrainSwitch` converts the query that it runs, and reports a distance that it cannot retain.

const PERIODS_MAX = 1000;
const MONTHS: Partial<Record<Period, number>> = { Year: 12, Quarter: 3, Month: 1 };
const HOURS: Partial<Record<Period, number>> = { Week: 168, Day: 24, Hour: 1 };
/** 52 weeks, so that the day a year earlier is the same weekday. */
const HOURS_A_YEAR = 364 * 24;

/** Returns the grain that the switch replaces: that of a chart's only dimension by period. */
export function grainOfChart({
  structuredQuery: query,
}: Pick<ChartSpec, 'structuredQuery'>): Period | undefined {
  const periods = query?.ungrouped
    ? []
    : (query?.dimensions ?? []).flatMap(({ grain }) => asPeriod(grain) ?? []);
  return periods.length === 1 ? periods[0] : undefined;
}

/** Returns the grains that a dashboard's switch offers; none if no chart has a grain. */
export function grainsOf(charts: ChartSpec[]): Period[] {
  const own = charts.flatMap((chart) => grainOfChart(chart) ?? []);
  if (own.length === 0) return [];
  // Only a chart by hour shows that its field has a time of day.
  return [...(own.includes('Hour') ? (['Hour'] as const) : []), 'Day', 'Week', 'Month', 'Quarter', 'Year'];
}

const whole = (span: number, unit: number) => (span % unit === 0 ? span / unit : 0);

/** Converts the distance of a comparison; undefined if it is not a whole number of the new periods. */
export function lookBack(periods: number, from: Period, to: Period): number | undefined {
  if (periods === 1) return 1;
  const unit = (period: Period) => MONTHS[period] ?? HOURS[period] ?? 1;
  let span = periods * unit(from);
  // Months and days have only years in common.
  if (MONTHS[from] && !MONTHS[to]) span = whole(span, 12) * HOURS_A_YEAR;
  if (!MONTHS[from] && MONTHS[to]) span = (whole(span, HOURS_A_YEAR) || whole(span, HOURS_A_YEAR + 24)) * 12;
  const converted = whole(span, unit(to));
  return converted < 1 || converted > PERIODS_MAX ? undefined : converted;
}

/** Returns a chart as it is shown at another grain. Its title or subtitle names that grain. */
export function withGrain<Chart extends ChartSpec>(chart: Chart, grain: string | null | undefined): Chart {
  const [from, to, query] = [grainOfChart(chart), asPeriod(grain), chart.structuredQuery];
  if (!query || !from || !to || from === to) return chart;
  const measures = query.measures?.map((measure) => {
    if (measure.periods === undefined || measure.calculation === 'MovingAverage') return measure;
    return { ...measure, periods: lookBack(measure.periods, from, to) ?? 1 };
  });
  const dimensions = query.dimensions?.map((one) => (asPeriod(one.grain) ? { ...one, grain: to } : one));
  const title = chart.title && titleForGrain(chart.title, from, to);
  return {
    ...chart,
    ...(title === chart.title
      ? { subtitle: [`by ${to.toLowerCase()}`, chart.subtitle].filter(Boolean).join(' · ') }
      : { title }),
    structuredQuery: { ...query, dimensions, measures },
  };
}
