import { exact } from '../../ui/format.ts';
import { columnCells, labelOf, numberAt } from './data.ts';
import { chooseMap } from './mapChoice.ts';
import { WORLD_MAP } from './mapFiles.ts';
import { countryName } from './mapNames.ts';
import { regionsOf } from './mapRegions.ts';
import {
  omit,
  type PlanState,
  refuseDuplicates,
  requireNumbers,
  requireValue,
  resultOf,
} from './planRows.ts';
import { planPoints } from './planSteps.ts';

/** The most unmatched names that a notice lists, and the most characters of each. */
const LISTED_MAX = 10;
const NAME_LENGTH_MAX = 30;

function listOf(names: string[]): string {
  const listed = names
    .slice(0, LISTED_MAX)
    .map((name) =>
      name.length > NAME_LENGTH_MAX ? `${[...name].slice(0, NAME_LENGTH_MAX).join('')}…` : name,
    );
  return (
    listed.join(', ') + (names.length > LISTED_MAX ? ` and ${exact(names.length - LISTED_MAX)} more` : '')
  );
}

export function planRegionMap(state: PlanState): number[] {
  const { spec, data } = state;
  const { x, value } = state.e;
  const { map, guessed } = chooseMap(spec, data);
  // The renderer must not choose again, from the rows that are left.
  state.spec = { ...spec, display: { ...spec.display, map } };
  const name = map === WORLD_MAP ? 'the world map' : `the map of ${countryName(map)}`;
  if (guessed)
    state.notices.push(
      `These names are on several maps. Showing ${name}; the chart's Map option selects another.`,
    );
  const { keyOf } = regionsOf(map, columnCells(resultOf(state), x));
  requireValue(state, x);
  const isUnknown = (cells: unknown[]) => keyOf(cells[x]) === undefined;
  const unknown = new Set(
    state.rows.filter(({ cells }) => isUnknown(cells)).map(({ cells }) => labelOf(data, cells, x)),
  );
  omit(state, isUnknown, `${name} has no ${listOf([...unknown])}`);
  requireNumbers(state, [value]);
  refuseDuplicates(state, (cells) => keyOf(cells[x]), [x], [value]);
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
