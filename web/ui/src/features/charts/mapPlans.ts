import { countryKey } from './countries.ts';
import { numberAt } from './data.ts';
import { namesOf, omit, type PlanState, refuseDuplicates, requireNumbers } from './planRows.ts';
import { planPoints } from './planSteps.ts';

export function planRegionMap(state: PlanState): number[] {
  const { x, value } = state.e;
  omit(state, (cells) => countryKey(cells[x]) === undefined, `${namesOf(state, [x])} is not on the map`);
  requireNumbers(state, [value]);
  refuseDuplicates(state, (cells) => countryKey(cells[x]), [x], [value]);
  return [value];
}

export function planPointMap(state: PlanState): number[] {
  const { x, y, value, series, size } = state.e;
  const [latitude = -1] = y;
  const isBeyond = (cells: unknown[], at: number, degrees: number) =>
    Math.abs(numberAt(cells, at) ?? Infinity) > degrees;
  omit(state, (cells) => isBeyond(cells, x, 180) || isBeyond(cells, latitude, 90), 'no valid coordinates');
  const colored = Boolean(state.spec.encoding?.value);
  if (colored) requireNumbers(state, [value]);
  planPoints(state, !colored && series >= 0);
  return [x, latitude, value, size];
}
