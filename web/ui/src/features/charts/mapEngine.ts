import { MapChart } from 'echarts/charts';
import { GeoComponent } from 'echarts/components';
import { use } from 'echarts/core';
import { addBuilders } from './build.ts';
import { pointMapOption, regionMapOption } from './mapOptions.ts';
import { planPointMap, planRegionMap } from './mapPlans.ts';
import { PLANNERS } from './planSteps.ts';

// This chunk includes all country outlines, so only pages with a map load it.
use([GeoComponent, MapChart]);
addBuilders({ PointMap: pointMapOption, RegionMap: regionMapOption });
Object.assign(PLANNERS, { PointMap: planPointMap, RegionMap: planRegionMap });
