import { useQuery } from '@tanstack/react-query';
import { loadCalendar } from '../../api/calendar.ts';

export const CALENDAR_QUERY = { queryKey: ['calendar'], queryFn: loadCalendar };

/** Loads the warehouse's calendar, and whether the Warehouse resource manages it. */
export const useWarehouseCalendar = () => useQuery({ ...CALENDAR_QUERY, staleTime: 60_000 });
