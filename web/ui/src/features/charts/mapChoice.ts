import type { ChartSpec } from '../../api/types.ts';
import { countryAliases } from './countries.ts';
import { columnCells, encoded, type ResultData } from './data.ts';
import { MAP_INDEX, mapFileReader, WORLD_MAP } from './mapFiles.ts';
import { normalizeName } from './normalizeName.ts';

const COUNTRY_COLUMN = /countr|nation(?<!destination)|\biso\b/i;
const DIVISION_COLUMN = /state|province/i;
const ISO_3166_2 = /^([A-Z]{2})-[A-Z\d]{1,3}$/;

/** The names on each map, in the order of preference. */
const namesByMap = mapFileReader((index: Record<string, string>) => {
  const maps = Object.entries({ US: '', ...index }).map(
    ([map, names]) => [map, new Set(names.split(' '))] as const,
  );
  return new Map([[WORLD_MAP, new Set([...countryAliases().values()].flat())], ...maps]);
});

/**
 * Returns the map of a RegionMap: the configured one, or else the one that has the most of its values. It is
 * `guessed` if another map has as many, as for Georgia, and the column's name does not decide between them.
 */
export function chooseMap(spec: ChartSpec, data: ResultData): { map: string; guessed: boolean } {
  if (spec.display?.map) return { map: spec.display.map, guessed: false };
  const { x } = encoded(spec, data);
  const column = data.columns[x]?.name ?? '';
  const divisions = DIVISION_COLUMN.test(column);
  if (COUNTRY_COLUMN.test(column) && !divisions) return { map: WORLD_MAP, guessed: false };
  const values = [...new Set(columnCells(data, x).map((cell) => String(cell ?? '')))].map((text) => ({
    name: normalizeName(text),
    country: ISO_3166_2.exec(text)?.[1],
  }));
  const scores = [...namesByMap(MAP_INDEX)].map(([map, names]) => ({
    map,
    count: values.filter(({ name, country }) => (country ? country === map : names.has(name))).length,
  }));
  const most = Math.max(1, ...scores.map(({ count }) => count));
  const best = scores.filter(({ count }) => count === most).map(({ map }) => map);
  const candidates = divisions && best.length > 1 ? best.filter((map) => map !== WORLD_MAP) : best;
  return { map: candidates[0] ?? WORLD_MAP, guessed: candidates.length > 1 };
}
