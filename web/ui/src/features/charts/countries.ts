import type { MultiPolygon, Polygon, Position } from 'geojson';
import codes from 'i18n-iso-countries/codes.json';
import english from 'i18n-iso-countries/langs/en.json';
import { feature } from 'topojson-client';
import type { GeometryCollection, Topology } from 'topojson-specification';
import { mapFileReader, WORLD_MAP } from './mapFiles.ts';
import { normalizeName } from './normalizeName.ts';

/** A bounding box, in degrees. */
export interface Box {
  west: number;
  south: number;
  east: number;
  north: number;
}

/** A polygon of land: its outer ring, followed by its holes. */
export interface Land {
  rings: Position[][];
  box: Box;
}

export interface Country {
  /** The ISO 3166-1 numeric code, or the name if the country has no code. */
  key: string;
  name: string;
  /** The polygons of the country, largest first. */
  lands: Land[];
}

interface World {
  countries: Country[];
  /** Country keys by normalized name or ISO code. */
  keys: Map<string, string>;
}

export function boxAround(points: Position[]): Box {
  const box = { west: Infinity, south: Infinity, east: -Infinity, north: -Infinity };
  for (const [x = 0, y = 0] of points) {
    box.west = Math.min(box.west, x);
    box.east = Math.max(box.east, x);
    box.south = Math.min(box.south, y);
    box.north = Math.max(box.north, y);
  }
  return box;
}

const TURN = 360;
const SOUTH_POLE = -90;

/**
 * Prepares a polygon ring for a flat map. Longitudes continue past the antimeridian instead of wrapping, and
 * a ring around the South Pole is closed at the pole.
 */
function unrolled(ring: Position[]): Position[] {
  let turns = 0;
  const line = ring.map(([x = 0, y = 0], i) => {
    const step = x - (ring[i - 1]?.[0] ?? x);
    if (Math.abs(step) > TURN / 2) turns -= Math.sign(step);
    return [x + turns * TURN, y];
  });
  const [first, last] = [line[0], line.at(-1)];
  if (turns !== 0 && first && last) line.push([last[0] ?? 0, SOUTH_POLE], [first[0] ?? 0, SOUTH_POLE], first);
  const { west, east } = boxAround(line);
  const shift = (west + east) / 2 < -TURN / 2 ? TURN : 0;
  return line.map(([x = 0, y = 0]) => [x + shift, y]);
}

const areaOf = ({ west, south, east, north }: Box) => (east - west) * (north - south);

/** Returns the normalized English names and ISO codes of each country, by its numeric code. */
export function countryAliases(): Map<string, string[]> {
  const names: Record<string, string | string[]> = english.countries;
  return new Map(
    codes.map(([two = '', three = '', number = '']) => [
      number,
      [names[two] ?? [], two, three, number].flat().map(normalizeName),
    ]),
  );
}

/** Reads the outlines of `world-atlas`, which are made with Natural Earth (public domain). */
const read = mapFileReader(
  (topology: Topology<{ countries: GeometryCollection<{ name: string }> }>): World => {
    const countries = feature(topology, topology.objects.countries).features.map((item): Country => {
      const shape = item.geometry as Polygon | MultiPolygon;
      const lands = (shape.type === 'Polygon' ? [shape.coordinates] : shape.coordinates)
        .map((polygon) => polygon.map(unrolled))
        .map((rings) => ({ rings, box: boxAround(rings[0] ?? []) }))
        .sort((a, b) => areaOf(b.box) - areaOf(a.box));
      const { name } = item.properties;
      return { key: item.id === undefined ? name : String(item.id), name, lands };
    });
    const keys = new Map(countries.map((country) => [normalizeName(country.name), country.key]));
    const numbered = new Set(countries.map((country) => country.key));
    for (const [number, aliases] of countryAliases()) {
      const key = numbered.has(number) ? number : aliases.map((alias) => keys.get(alias)).find(Boolean);
      if (key) for (const alias of aliases) keys.set(alias, key);
    }
    return { countries, keys };
  },
);

/** Returns all countries with their outlines. */
export const countriesOfTheWorld = () => read(WORLD_MAP);

const NUMBER_LENGTH = 3;

/**
 * Returns the key of the country that a cell identifies by English name or ISO code; undefined if unknown.
 */
export function countryKey(cell: unknown): string | undefined {
  const text = normalizeName(String(cell ?? ''));
  const written = /^\d+$/.test(text) ? text.padStart(NUMBER_LENGTH, '0') : text;
  return countriesOfTheWorld().keys.get(written);
}
