import { callForFile } from './client.ts';
import type { DrillRequest } from './structured.ts';

/** Downloads all rows of a drill-down. */
export const loadDrillFile = (type: 'CSV' | 'Excel', slug: string, chart: string, body: DrillRequest) =>
  callForFile(
    type === 'CSV'
      ? 'POST /dashboards/{slug}/charts/{chart}/drill/csv'
      : 'POST /dashboards/{slug}/charts/{chart}/drill/excel',
    { path: { slug, chart }, body },
  );
