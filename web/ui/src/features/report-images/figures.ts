import type { DashboardSpec } from '../../api/types.ts';
import { caption } from '../charts/bigNumberText.ts';
import { encoded, numberAt, withUnit } from '../charts/data.ts';
import { describeFilters } from '../charts/describeFilters.ts';
import { progressText } from '../charts/moreGauge.ts';
import { planChart } from '../charts/plan.ts';
import { layoutOn } from '../dashboard-model/layout.ts';
import type { RenderRequest } from './pages.ts';

/** A key number of a report, for the text of its message. */
export interface Figure {
  title: string;
  value: string;
  note: string;
}

/** Returns the big numbers and single gauges of a report in reading order, with the texts of their cards. */
export function figuresOf({ spec, answers, flow }: RenderRequest): Figure[] {
  const tabs = spec.tabs?.length ? spec.tabs : [{ name: '' }];
  const ordered = flow
    ? spec.charts
    : tabs
        .flatMap(({ name }) => layoutOn(spec as DashboardSpec, name))
        .flatMap((item) => spec.charts.filter(({ name }) => name === item.chart));
  return ordered.flatMap((chart) => {
    const result = answers[chart.name];
    const isGauge = chart.type === 'Gauge' && !chart.encoding?.x;
    if (!result || result.error || (chart.type !== 'BigNumber' && !isGauge)) return [];
    const plan = planChart(chart, result);
    const [first = []] = plan.data.rows;
    const value = numberAt(first, encoded(plan.spec, plan.data).value);
    if (value === null) return [];
    const texts = isGauge ? [progressText(plan, first), ...plan.notes, ...plan.notices] : [caption(plan)];
    const note = [...texts, ...describeFilters(chart, chart.titles)].filter(Boolean).join(' · ');
    return { title: chart.title ?? chart.name, value: withUnit(plan.spec, value), note };
  });
}
