// Projects the divisions of a country onto a plane, with remote divisions as insets.

const RADIANS = Math.PI / 180;
/** A polygon belongs to the mainland if it is this close to it, as a fraction of the mainland's diagonal. */
const GAP_SHARE = 0.15;
/** Polygons within this angle always belong together, so that the atolls of a small country stay in place. */
const GAP_MIN = 2 * RADIANS;
/** Islands below this fraction of the map's area are invisible, and are dropped. */
const AREA_SHARE_MIN = 1e-5;
/** About 100,000 km², on the unit sphere. */
const LARGE_AREA = 0.0025;
const INSETS_PER_COLUMN = 6;

export const mapPoints = (polygons, move) => polygons.map((rings) => rings.map((ring) => ring.map(move)));

export function boxOf(polygons) {
  const box = { left: Infinity, bottom: Infinity, right: -Infinity, top: -Infinity };
  for (const [x, y] of polygons.flatMap(([outline]) => outline)) {
    box.left = Math.min(box.left, x);
    box.right = Math.max(box.right, x);
    box.bottom = Math.min(box.bottom, y);
    box.top = Math.max(box.top, y);
  }
  return { ...box, width: box.right - box.left, height: box.top - box.bottom };
}

const areaOf = ([ring]) =>
  Math.abs(ring.slice(1).reduce((sum, [x, y], i) => sum + ring[i][0] * y - x * ring[i][1], 0)) / 2;

const largestFirst = (polygons) => polygons.toSorted((a, b) => areaOf(b) - areaOf(a));

/** Returns the Lambert azimuthal equal-area projection around the area-weighted center of the polygons. */
function projectionFor(polygons) {
  let [x, y, z] = [0, 0, 0];
  for (const polygon of polygons) {
    const { left, right, bottom, top } = boxOf([polygon]);
    const [lon, lat] = [((left + right) / 2) * RADIANS, ((bottom + top) / 2) * RADIANS];
    const weight = areaOf(polygon) * Math.cos(lat);
    x += weight * Math.cos(lat) * Math.cos(lon);
    y += weight * Math.cos(lat) * Math.sin(lon);
    z += weight * Math.sin(lat);
  }
  const [lon0, lat0] = [Math.atan2(y, x), Math.atan2(z, Math.hypot(x, y))];
  return (point) => {
    const [lon, lat] = [point[0] * RADIANS - lon0, point[1] * RADIANS];
    const toward = Math.cos(lat) * Math.cos(lon);
    const k = Math.sqrt(2 / (1 + Math.sin(lat0) * Math.sin(lat) + Math.cos(lat0) * toward));
    return [
      k * Math.cos(lat) * Math.sin(lon),
      k * (Math.cos(lat0) * Math.sin(lat) - Math.sin(lat0) * toward),
    ];
  };
}

const totalArea = (polygons) => polygons.reduce((sum, polygon) => sum + areaOf(polygon), 0);

/** Returns the largest polygon and all polygons that are connected to it by short gaps. */
function clusterOf(polygons) {
  const boxes = new Map(polygons.map((polygon) => [polygon, boxOf([polygon])]));
  for (let mainland = largestFirst(polygons).slice(0, 1); ;) {
    const all = boxOf(mainland);
    const gap = Math.max(GAP_MIN, GAP_SHARE * Math.hypot(all.width, all.height));
    const near = polygons.filter((polygon) => {
      const box = boxes.get(polygon);
      const dx = Math.max(0, box.left - all.right, all.left - box.right);
      const dy = Math.max(0, box.bottom - all.top, all.bottom - box.top);
      return Math.hypot(dx, dy) <= gap;
    });
    if (near.length === mainland.length) return near;
    mainland = near;
  }
}

/**
 * Returns the cluster with the largest area, which need not have the largest polygon (French Guiana), together
 * with a second large one (Malaysia).
 */
function mainlandOf(polygons) {
  const first = clusterOf(polygons);
  const rest = polygons.filter((polygon) => !first.includes(polygon));
  const clusters = totalArea(rest) > totalArea(first) / 2 ? [first, clusterOf(rest)] : [first];
  const largest = Math.max(...clusters.map(totalArea));
  return new Set(clusters.filter((cluster) => totalArea(cluster) >= Math.min(largest, LARGE_AREA)).flat());
}

/** Projects polygons into the square of the given size whose lower left corner is (`left`, `bottom`). */
export function inset(polygons, left, bottom, size) {
  const own = [...mainlandOf(mapPoints(polygons, projectionFor(polygons)))];
  const box = boxOf(own);
  const scale = size / Math.max(box.width, box.height);
  return mapPoints(own, ([x, y]) => [
    left + size / 2 + (x - box.left - box.width / 2) * scale,
    bottom + size / 2 + (y - box.bottom - box.height / 2) * scale,
  ]);
}

/** Drops the islands that would be invisible on a map of the given area, but never a division's largest. */
const visible = (polygons, area) =>
  largestFirst(polygons).filter((polygon, i) => i === 0 || areaOf(polygon) > area * AREA_SHARE_MIN);

/** Returns the divisions with planar polygons. Tiny or remote divisions without an ISO code are dropped. */
export function layOut(all) {
  const area = totalArea(all.flatMap(({ polygons }) => polygons));
  const divisions = all.filter(
    ({ code, polygons }) => code || totalArea(polygons) > area * AREA_SHARE_MIN * 10,
  );
  const project = projectionFor(divisions.flatMap(({ polygons }) => polygons));
  const projected = divisions.map(({ polygons }) => mapPoints(polygons, project));
  const mainland = mainlandOf(projected.flat());
  const rough = boxOf([...mainland]);
  const near = projected.map((polygons) =>
    visible(
      polygons.filter((polygon) => mainland.has(polygon)),
      rough.width * rough.height,
    ),
  );
  const box = boxOf(near.flat());
  const cell = box.height / INSETS_PER_COLUMN;
  let insets = 0;
  return divisions.flatMap((division, i) => {
    if (near[i].length > 0) return { ...division, polygons: near[i] };
    if (!division.code) return [];
    const left = box.left - cell * (1.2 + Math.floor(insets / INSETS_PER_COLUMN));
    const bottom = box.bottom + cell * (insets++ % INSETS_PER_COLUMN);
    return { ...division, polygons: inset(division.polygons, left, bottom, cell * 0.8) };
  });
}
