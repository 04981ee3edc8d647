import { WeirError } from '../../api/client.ts';
import { checkDashboard, describeStatement } from '../../api/index.ts';
import { runStatement } from '../../api/run.ts';
import type { DashboardSpec } from '../../api/types.ts';
import { resourceOf } from '../dashboard-model/spec.ts';
import type { Archive, Fields } from './archive.ts';
import { type Converted, convert, type Findings, noFindings } from './convert.ts';

/**
 * Sends a request and returns the server's reason for rejecting it, or null if it succeeds. Throws if the
 * server is unavailable.
 */
async function refusalOf(request: () => Promise<unknown>): Promise<string | null> {
  try {
    await request();
    return null;
  } catch (cause) {
    if (!(cause instanceof WeirError) || cause.code === 'UNAVAILABLE' || cause.status === 401) throw cause;
    return cause.message;
  }
}

const check = (spec: DashboardSpec) => refusalOf(() => checkDashboard('import', resourceOf('import', spec)));

/** Validates each filter on its own, so that one invalid filter does not remove the others. */
async function checkFilters(
  { filters = [], title, warehouseRef }: DashboardSpec,
  findings: Findings,
): Promise<void> {
  const charts = [{ name: 'text', type: 'Text' as const, text: title }];
  for (const filter of filters) {
    const reason = await check({ title, warehouseRef, charts, filters: [filter] });
    if (reason !== null) findings.rejectedFilters.set(filter.name, reason);
  }
}

async function checkCharts({ spec }: Converted, findings: Findings): Promise<void> {
  const { title, warehouseRef } = spec;
  for (const { ignoreFilters: _filters, tab: _tab, ...chart } of spec.charts) {
    const { sql } = chart;
    if (!sql) continue;
    const reason =
      (await refusalOf(() => describeStatement(sql))) ??
      (await check({ title, warehouseRef, charts: [chart] }));
    if (reason !== null) findings.rejectedCharts.set(chart.name, reason);
  }
}

async function runProbes({ probes }: Converted, findings: Findings, signal?: AbortSignal): Promise<void> {
  for (const [name, { sql, limit }] of probes) {
    const reason = await refusalOf(async () => {
      const { rows } = await runStatement({ sql }, signal);
      if (Number(rows[0]?.[0]) > limit) findings.overLimit.add(name);
    });
    if (reason !== null) findings.rejectedCharts.set(name, reason);
  }
}

/** Converts a dashboard and checks it against the warehouse. Charts and filters that the server refuses are reported. */
export async function convertAndValidate(
  archive: Archive,
  dashboard: Fields,
  warehouse: string,
  signal?: AbortSignal,
): Promise<Converted> {
  const findings = noFindings();
  // Each step converts again: a rejected chart removes filter targets, and a rejected filter changes the charts' SQL.
  const current = () => convert(archive, dashboard, warehouse, findings);
  await checkCharts(current(), findings);
  await checkFilters(current().spec, findings);
  if (findings.rejectedFilters.size > 0) await checkCharts(current(), findings);
  await runProbes(current(), findings, signal);
  return current();
}
