import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { humanize } from '../../ui/labels.ts';

/** Filter values by filter name. */
export type Choices = Record<string, FilterChoice>;

/** Whether a filter value restricts any rows. */
export const isSet = (choice: FilterChoice | null | undefined) =>
  choice != null && ((choice.values?.length ?? 0) > 0 || choice.min != null || choice.max != null);

const canonical = (choice: FilterChoice | null | undefined) =>
  JSON.stringify([choice?.values ?? [], choice?.min ?? null, choice?.max ?? null, choice?.exclude === true]);

/** Whether two filter values are equal. */
export const isSameChoice = (a: FilterChoice | null | undefined, b: FilterChoice | null | undefined) =>
  canonical(a) === canonical(b);

export const filterTitle = (filter: FilterSpec) => filter.title || humanize(filter.name.replaceAll('-', '_'));
