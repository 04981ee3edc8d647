import { MapChart } from 'echarts/charts';
import { GeoComponent } from 'echarts/components';
import { use } from 'echarts/core';
import { addBuilders } from './build.ts';
import { pointMapOption, regionMapOption } from './mapOptions.ts';
import { planPointMap, planRegionMap } from './mapPlans.ts';
import { PLANNERS } from './planSteps.ts';

// Only pages with a map load this code. `mapLoader.ts` or `mapBundle.ts` provides the outlines.
use([GeoComponent, MapChart]);
addBuilders({ PointMap: pointMapOption, RegionMap: regionMapOption });
Object.assign(PLANNERS, { PointMap: planPointMap, RegionMap: planRegionMap });
