import { call } from './client.ts';
import type { DashboardSpec } from './types.ts';

export type { EffectiveCalendar, PeriodGrain } from './schema.ts';

/** The calendar fields of a resource. An omitted field is inherited. */
export type CalendarSettings = NonNullable<DashboardSpec['calendar']>;

export const loadCalendar = () => call('GET /calendar', {});
export const saveCalendar = (body: CalendarSettings) => call('PUT /calendar', { body });
