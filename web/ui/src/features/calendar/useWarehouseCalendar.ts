import { useQuery } from '@tanstack/react-query';
import { loadCalendar } from '../../api/calendar.ts';

/** Loads the warehouse's calendar, and whether the Warehouse resource manages it. */
export const useWarehouseCalendar = () =>
  useQuery({ queryKey: ['calendar'], queryFn: loadCalendar, staleTime: 60_000 });
