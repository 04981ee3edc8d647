import { countryKey } from './countries.ts';
import { numberAt } from './data.ts';
import { type Draft, namesOf, omit, refuseDuplicates, requireNumbers } from './planRows.ts';
import { planPoints } from './planSteps.ts';

export function planRegionMap(draft: Draft): number[] {
  const { x, value } = draft.e;
  omit(draft, (cells) => countryKey(cells[x]) === undefined, `${namesOf(draft, [x])} is not on the map`);
  requireNumbers(draft, [value]);
  refuseDuplicates(draft, (cells) => countryKey(cells[x]), [x], [value]);
  return [value];
}

export function planPointMap(draft: Draft): number[] {
  const { x, y, value, series, size } = draft.e;
  const [latitude = -1] = y;
  const isBeyond = (cells: unknown[], at: number, degrees: number) =>
    Math.abs(numberAt(cells, at) ?? Infinity) > degrees;
  omit(draft, (cells) => isBeyond(cells, x, 180) || isBeyond(cells, latitude, 90), 'no valid coordinates');
  const coloured = Boolean(draft.spec.encoding?.value);
  if (coloured) requireNumbers(draft, [value]);
  planPoints(draft, !coloured && series >= 0);
  return [x, latitude, value, size];
}
