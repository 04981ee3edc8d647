import { BoxplotChart, FunnelChart, SankeyChart, TreemapChart } from 'echarts/charts';
import { CalendarComponent } from 'echarts/components';
import { use } from 'echarts/core';
import { addBuilders } from './build.ts';
import { boxOption, calendarOption, funnelOption, sankeyOption, treemapOption } from './moreOptions.ts';

// Less common chart types, loaded only by pages that use them.
use([BoxplotChart, CalendarComponent, FunnelChart, SankeyChart, TreemapChart]);
addBuilders({
  BoxPlot: boxOption,
  Calendar: calendarOption,
  Funnel: funnelOption,
  Sankey: sankeyOption,
  Treemap: treemapOption,
});
