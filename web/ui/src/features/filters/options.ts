import { loadFilterOptions } from '../../api/index.ts';
import type { FilterOptions, FilterSpec } from '../../api/types.ts';

/** The source of a filter's selectable values or range. */
export interface OptionsSource {
  /** Identifies the source in the query cache. */
  key: unknown[];
  load: (search: string, signal: AbortSignal) => Promise<FilterOptions>;
}

/** Returns the options of a filter of a saved dashboard. */
export const optionsOfDashboard = (slug: string, filter: FilterSpec): OptionsSource => ({
  key: ['filter-options', slug, filter.name],
  load: (search, signal) => loadFilterOptions(slug, filter.name, search, signal),
});
