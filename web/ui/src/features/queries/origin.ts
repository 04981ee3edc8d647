import type { QueryStatus } from '../../api/types.ts';

export const ORIGIN_LABELS: Record<QueryStatus['origin']['kind'], string> = {
  DASHBOARD: 'Dashboard',
  NOTEBOOK: 'Notebook',
  REPORT: 'Report',
  CONSOLE: 'SQL console',
  CLI: 'CLI',
  REST: 'REST',
  FLIGHT_SQL: 'Flight SQL',
  POSTGRES: 'PostgreSQL',
  MCP: 'MCP',
  PREVIEW: 'Preview',
  WEB: 'Web app',
  EXPORT: 'Export',
  JOB: 'Job',
  SYSTEM: 'System',
};

/** Removes the default namespace from `namespace/name`. */
export const shortName = (name: string) => name.replace(/^default\//, '');

/** Describes the origin of a query: `on-time / by-origin`, or the client type if unnamed. */
export function originText({ origin }: QueryStatus): string {
  const name = origin.name ? shortName(origin.name) : ORIGIN_LABELS[origin.kind];
  return origin.part ? `${name} / ${origin.part}` : name;
}
