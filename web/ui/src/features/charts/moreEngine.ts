import { BoxplotChart, FunnelChart, SankeyChart, TreemapChart } from 'echarts/charts';
import { CalendarComponent } from 'echarts/components';
import { use } from 'echarts/core';
import { addBuilders } from './build.ts';
import { gaugeOption, planGauge } from './moreGauge.ts';
import { boxOption, calendarOption, funnelOption, sankeyOption, treemapOption } from './moreOptions.ts';
import { PLANNERS } from './planSteps.ts';

// Less common chart types, loaded only by pages that use them.
use([BoxplotChart, CalendarComponent, FunnelChart, SankeyChart, TreemapChart]);
addBuilders({
  BoxPlot: boxOption,
  Calendar: calendarOption,
  Funnel: funnelOption,
  Gauge: gaugeOption,
  Sankey: sankeyOption,
  Treemap: treemapOption,
});
PLANNERS.Gauge = planGauge;
