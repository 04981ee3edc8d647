import { describe, expect, it } from 'vitest';
import { chart, draw, reportTexts, result } from '../report-images/testingCharts.ts';
import { COUNTRY_MAPS } from './mapNames.ts';
import { regionsOf } from './mapRegions.ts';

const places = (names: unknown[], column = 'place') =>
  result(
    { [column]: 'VARCHAR', n: 'INTEGER' },
    names.map((name, i) => [name, 101 + i]),
  );
const mapOf = (names: unknown[], column = 'place', map?: string) =>
  draw(chart('RegionMap', { x: column, value: 'n' }, map ? { display: { map } } : {}), places(names, column));

describe('region maps', () => {
  it.each([
    [['Georgia', 'Texas', 'Alaska', 'Puerto Rico'], 'place', 'US'],
    [['GA', 'CA', 'TX'], 'place', 'US'],
    [['US-GA'], 'place', 'US'],
    [['Georgia'], 'origin_state', 'US'],
    [['Georgia'], 'country', 'World'],
    [['Georgia', 'Armenia'], 'place', 'World'],
    [['DE', 'FR', 'CA'], 'state', 'World'],
    [['Bavaria', 'Thüringen', 'DE-BE'], 'place', 'DE'],
    [['AU-NSW', 'Victoria', 'Tasmania'], 'state', 'AU'],
    [['Quebec', 'Ontario'], 'province', 'CA'],
    [['Tuscany', 'Lazio'], 'place', 'IT'],
    [['Milano', 'Torino'], 'place', 'IT'],
  ])('should place all of %j in column %s on the map %s', (names, column, map) => {
    const { spec, notices, series } = mapOf(names, column);
    expect([spec.display?.map, notices, series[0]?.data.length]).toEqual([map, [], names.length]);
  });

  it('should say when it guesses the map, unless one is configured', () => {
    expect(mapOf(['Georgia']).notices[0]).toContain('on several maps. Showing the world map');
    expect(mapOf(['Georgia'], 'place', 'US').notices).toEqual([]);
  });

  it('should list unmatched names, and refuse two values for one state', () => {
    expect(mapOf(['Texas', 'Ohio', 'Txas', null, 'TX']).notices).toEqual([
      '1 result row not shown: no value for place.',
      '1 result row not shown: the map of United States of America has no Txas.',
      '2 result rows not shown: different values for the same place. Aggregate them in the query.',
    ]);
    const unknown = Array.from({ length: 13 }, (_, i) => `x${i}`);
    expect(mapOf(unknown, 'place', 'FR').notices[0]).toMatch(/^13 result rows .* x9 and 3 more\.$/);
  });

  it('should identify a US state by name, postal code, ISO code and FIPS code', () => {
    const { keyOf, nameOf } = regionsOf('US', []);
    expect(['california', 'CA', 'US-CA', '06', 6].map((cell) => nameOf(keyOf(cell) ?? ''))).toEqual(
      Array(5).fill('California'),
    );
    expect(nameOf(keyOf('Washington') ?? '')).toBe('Washington');
  });

  it('should find every division of every map by the name that it shows, or by none', () => {
    expect(COUNTRY_MAPS.length).toBeGreaterThan(200);
    for (const map of COUNTRY_MAPS) {
      const { keyOf, nameOf, outlines } = regionsOf(map, []);
      const { features } = (outlines?.load() ?? {}) as { features: unknown[] };
      const found = features.map((_, i) => keyOf(nameOf(String(i))));
      expect(
        found.filter((key, i) => key !== undefined && key !== String(i)),
        map,
      ).toEqual([]);
      expect(found.filter(Boolean).length, map).toBeGreaterThan(features.length / 2);
    }
  });

  it('should render a state map with its labels into a report', () => {
    const spec = chart('RegionMap', { x: 'place', value: 'n' }, { display: { labels: true } });
    expect(reportTexts(spec, places(['Texas', 'Alaska', 'Hawaii']))).toEqual(
      expect.arrayContaining(['101', '102', '103']),
    );
  });

  it('should count points with invalid coordinates', () => {
    const points = result({ lon: 'DOUBLE', lat: 'DOUBLE' }, [
      [8, 50],
      [8, 50],
      [8, 91],
      [null, 1],
      ['NaN', 1],
    ]);
    const { notices, series } = draw(chart('PointMap', { x: 'lon', y: ['lat'] }), points);
    expect([series[0]?.data.length, notices]).toEqual([
      2,
      ['3 result rows not shown: no valid coordinates.'],
    ]);
  });
});
