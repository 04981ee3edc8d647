import { loadDrillFile } from '../../api/drill.ts';
import {
  type DrillResponse,
  type QueryDimension,
  type SourceFields,
  structuredApi,
} from '../../api/structured.ts';
import type { ChartData } from '../../api/types.ts';
import type { Mark } from './marks.ts';
import type { ViewRequest } from './view.ts';

/** A step of a drill. Without `by`, it only narrows the rows. */
export interface DrillStep {
  mark: Mark & { measure?: string | undefined };
  by?: QueryDimension | undefined;
}

export interface DrillPath {
  steps: DrillStep[];
  /** Whether the path ends at the rows behind its last mark. */
  rows: boolean;
}

/** The requests that drill into a chart, on a dashboard or in the chart builder. */
export interface DrillTarget {
  /** Identifies the chart in cache keys. */
  key: unknown;
  loadFields: () => Promise<SourceFields>;
  /** Returns the structured query at the end of a path. */
  resolve: (path: DrillPath, signal?: AbortSignal) => Promise<DrillResponse>;
  loadRows: (path: DrillPath, rowsMax: number | undefined, signal: AbortSignal) => Promise<ChartData>;
  loadFile: (path: DrillPath, type: 'CSV' | 'Excel', title: string) => Promise<Blob>;
}

export const dashboardTarget = (slug: string, chart: string, view: ViewRequest): DrillTarget => ({
  key: [slug, chart, view],
  loadFields: () => structuredApi.chartFields(slug, chart),
  resolve: (path, signal) => structuredApi.drill(slug, chart, { ...path, view }, signal),
  loadRows: (path, rowsMax, signal) =>
    structuredApi.drillData(slug, chart, { ...path, view: rowsMax ? { ...view, rowsMax } : view }, signal),
  loadFile: (path, type) => loadDrillFile(type, slug, chart, { ...path, view }),
});
