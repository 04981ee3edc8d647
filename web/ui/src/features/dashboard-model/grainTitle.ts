import { capitalized } from '../../ui/labels.ts';
import type { Period } from '../../ui/periods.ts';

export const GRAIN_ADJECTIVES: Record<Period, string> = {
  Year: 'yearly',
  Quarter: 'quarterly',
  Month: 'monthly',
  Week: 'weekly',
  Day: 'daily',
  Hour: 'hourly',
};

/** Rewrites the words of a title that name a chart's grain: `Monthly revenue` becomes `Weekly revenue`. */
export function titleForGrain(title: string, from: Period, to: Period): string {
  const noun = new RegExp(`(\\b(?:by|and|per|latest|previous) |, |\\d-)${from}\\b`, 'gi');
  const adjective = new RegExp(`^${GRAIN_ADJECTIVES[from]}\\b`, 'i');
  return title.replace(noun, `$1${to.toLowerCase()}`).replace(adjective, capitalized(GRAIN_ADJECTIVES[to]));
}
