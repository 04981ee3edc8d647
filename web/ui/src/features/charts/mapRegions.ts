import { feature } from 'topojson-client';
import type { GeometryCollection, Topology } from 'topojson-specification';
import { countriesOfTheWorld, countryKey } from './countries.ts';
import { mapFileReader, WORLD_MAP } from './mapFiles.ts';
import { normalizeName } from './normalizeName.ts';

/** The regions that a RegionMap can color. */
export interface Regions {
  /** Returns the key of the region that a cell names; undefined if it names none. */
  keyOf: (cell: unknown) => string | undefined;
  nameOf: (key: string) => string;
  /** The projected GeoJSON of a country's divisions, named by key; undefined for the world. */
  outlines?: { name: string; load: () => object };
}

type DivisionFile = Topology<Record<string, GeometryCollection<{ name: string; keys: string[] }>>>;

/** Reads the levels of a country's divisions, highest first. Most countries have one. */
const levelsOf = mapFileReader((topology: DivisionFile) =>
  Object.entries(topology.objects).map(([level, collection]) => {
    const { features } = feature(topology, collection);
    const keys = new Map(
      features.flatMap(({ properties }, i) => properties.keys.map((key) => [key, String(i)])),
    );
    const named = features.map((item, i) => ({ ...item, properties: { name: String(i) } }));
    return {
      level,
      keyOf: (cell: unknown) => keys.get(normalizeName(String(cell ?? ''))),
      nameOf: (key: string) => features[Number(key)]?.properties.name ?? key,
      load: () => ({ type: 'FeatureCollection', features: named }),
    };
  }),
);

/** Returns the regions of a map. If it has several levels, they are of the level with the most of `cells`. */
export function regionsOf(map: string, cells: unknown[]): Regions {
  if (map === WORLD_MAP) {
    const { countries } = countriesOfTheWorld();
    return {
      keyOf: countryKey,
      nameOf: (key) => countries.find((country) => country.key === key)?.name ?? key,
    };
  }
  const matches = ({ keyOf }: Regions) => cells.filter((cell) => keyOf(cell) !== undefined).length;
  const { level, load, ...best } = levelsOf(map).reduce((a, b) => (matches(b) > matches(a) ? b : a));
  return { ...best, outlines: { name: `${map} ${level}`, load } };
}
