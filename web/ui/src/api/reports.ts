/** Calls and types for reports, subscriptions and schedules. */
import { call, callForFile } from './client.ts';
import type { ChartValuesRequest, SubscriberCheck } from './schema.ts';

export type {
  ChartValueRange,
  ReportSpec,
  ReportSummary,
  SubscriberState,
  SubscriptionResponse as Subscription,
} from './schema.ts';

/** Generates the file that the current user would receive now. */
export const loadReportFile = (slug: string) => callForFile('GET /reports/{slug}/file', { path: { slug } });

export const loadReportingSettings = () => call('GET /reporting/settings', {});
export const listNextRuns = (cron: string, timeZone: string, signal?: AbortSignal) =>
  call('GET /reporting/next-runs', { query: { cron, timeZone }, signal });
export const listScheduleWarnings = (query: { report?: string; notebook?: string }) =>
  call('GET /schedule-warnings', { query });
export const checkSubscribers = (body: SubscriberCheck) =>
  call('POST /reporting/subscribers/check', { body });
export const loadChartValues = (body: ChartValuesRequest, signal?: AbortSignal) =>
  call('POST /reporting/chart-values', { body, signal });

export const listSubscriptions = () => call('GET /subscriptions', {});
export const setSubscribed = (slug: string, subscribed: boolean) =>
  call('PUT /subscriptions/{slug}', { path: { slug }, body: { subscribed } });
