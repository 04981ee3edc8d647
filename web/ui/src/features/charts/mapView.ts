import type { Position } from 'geojson';
import { type Box, boxAround, type Country, countriesOfTheWorld, type Land } from './countries.ts';

/**
 * The margin around the data, as a fraction of the data's extent. `MARGIN_MIN` is the smallest margin, in
 * degrees.
 */
const MARGIN = 0.08;
const MARGIN_MIN = 1;
const WORLD_MARGIN = 7;
/**
 * The lower and upper limit for the map's aspect ratio: the rendered length of a degree of longitude divided
 * by that of a degree of latitude.
 */
const SHORTEST = 0.3;
const LONGEST = 0.85;

export const WORLD: Box = { west: -168, south: -56, east: 190, north: 81 };

/** Data that spans more degrees of longitude than this is on several continents. */
const CONTINENT_DEGREES = 150;

export const showsWorld = (bounds: Box | null) => !bounds || bounds.east - bounds.west > CONTINENT_DEGREES;

/**
 * Returns the viewport of the given pixel size that contains `bounds` without distortion. Data on several
 * continents gets the whole world, because a view of only the data would look off center.
 */
export function viewOf(bounds: Box | null, width: number, height: number): Box {
  if (bounds && !showsWorld(bounds)) {
    const size = Math.max(bounds.east - bounds.west, bounds.north - bounds.south);
    return viewAround(bounds, Math.max(MARGIN_MIN, MARGIN * size), width, height);
  }
  const corners = [WORLD, bounds ?? WORLD].flatMap(({ west, south, east, north }) => [
    [west, south],
    [east, north],
  ]);
  return viewAround(boxAround(corners), WORLD_MARGIN, width, height);
}

function viewAround({ west, south, east, north }: Box, room: number, width: number, height: number): Box {
  const [x, y] = [(west + east) / 2, (south + north) / 2];
  const short = Math.min(LONGEST, Math.max(SHORTEST, Math.cos((y * Math.PI) / 180)));
  // Degrees of latitude per pixel.
  const scale = Math.max(
    ((east - west + 2 * room) * short) / Math.max(width, 1),
    (north - south + 2 * room) / Math.max(height, 1),
  );
  const [halfWidth, halfHeight] = [(scale * width) / short / 2, (scale * height) / 2];
  return { west: x - halfWidth, east: x + halfWidth, south: y - halfHeight, north: y + halfHeight };
}

/** Views wider than this use simplified outlines and omit islands that are too small to see. */
const FINE_DEGREES = 50;
const COARSE_STEP = 0.25;
/** Detailed outlines are registered per tile of this size in degrees; a view needs only one tile. */
const TILE_DEGREES = 30;

/** Simplifies a ring to at most one point per `step` degrees. */
export function simplify(ring: Position[], step: number): Position[] {
  const points = ring.slice(0, 1);
  for (const point of ring.slice(1, -1)) {
    const [x = 0, y = 0] = points.at(-1) ?? [];
    if (Math.abs((point[0] ?? 0) - x) + Math.abs((point[1] ?? 0) - y) >= step) points.push(point);
  }
  points.push(...ring.slice(-1));
  // A closed ring needs at least four points.
  return points.length < 4 ? ring : points;
}

const isTiny = ({ box }: Land) => box.east - box.west + box.north - box.south < 3 * COARSE_STEP;

const coarse = ({ lands }: Country) =>
  lands
    .filter((land, i) => i === 0 || !isTiny(land))
    .map(({ rings }) => rings.map((ring) => simplify(ring, COARSE_STEP)));

const within =
  (view: Box) =>
  ({ lands }: Country) =>
    lands
      .filter(
        ({ box }) =>
          box.west < view.east && view.west < box.east && box.south < view.north && view.south < box.north,
      )
      .map(({ rings }) => rings);

/** GeoJSON outlines for ECharts. Each region is named by its country key. */
export interface Outlines {
  /** Identifies the outlines, so that they are registered only once. */
  name: string;
  load: () => object;
}

/** The outlines that a view needs. */
export function outlinesFor(view: Box): Outlines {
  const wide = view.east - view.west > FINE_DEGREES || view.north - view.south > FINE_DEGREES;
  const column = Math.floor((view.west + view.east) / 2 / TILE_DEGREES);
  const row = Math.floor((view.south + view.north) / 2 / TILE_DEGREES);
  const half = FINE_DEGREES / 2;
  const tile = {
    west: column * TILE_DEGREES - half,
    east: (column + 1) * TILE_DEGREES + half,
    south: row * TILE_DEGREES - half,
    north: (row + 1) * TILE_DEGREES + half,
  };
  const parts = wide ? coarse : within(tile);
  return {
    name: wide ? 'world' : `piece ${column} ${row}`,
    load: () => ({
      type: 'FeatureCollection',
      features: countriesOfTheWorld()
        .countries.map((country) => ({ key: country.key, coordinates: parts(country) }))
        .filter(({ coordinates }) => coordinates.length > 0)
        .map(({ key, coordinates }) => ({
          type: 'Feature',
          properties: { name: key },
          geometry: { type: 'MultiPolygon', coordinates },
        })),
    }),
  };
}
