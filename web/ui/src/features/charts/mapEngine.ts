import { MapChart } from 'echarts/charts';
import { GeoComponent } from 'echarts/components';
import { use } from 'echarts/core';
import { addBuilders } from './build.ts';
import { pointMapOption, regionMapOption } from './mapOptions.ts';
import { planPointMap, planRegionMap } from './mapPlans.ts';
import { PLANNERS } from './planSteps.ts';

// With the outlines of all countries: loaded only by pages that show a map.
use([GeoComponent, MapChart]);
addBuilders({ PointMap: pointMapOption, RegionMap: regionMapOption });
Object.assign(PLANNERS, { PointMap: planPointMap, RegionMap: planRegionMap });
