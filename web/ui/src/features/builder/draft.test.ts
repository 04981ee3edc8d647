import { describe, expect, it } from 'vitest';
import type { StructuredQuery } from '../../api/structured.ts';
import { defaultQuery } from './defaults.ts';
import { availableKinds, chartOf, type Draft, draftOf, withKind, withQuery, withSource } from './draft.ts';
import { appearanceOf, kindNamed, kindOf, shapeOf, suggestKind } from './kinds.ts';
import { convertLegacySql } from './legacySql.ts';
import { addDimension, addMeasure, withDimension, withMeasure } from './queryEdits.ts';
import type { SourceFields } from './source.ts';

const source: SourceFields = {
  fields: [
    { name: 'id', type: 'BIGINT', key: true },
    { name: 'date', type: 'TIMESTAMP', min: '2001-01-01T00:01', max: '2001-07-01T00:00' },
    { name: 'delay', type: 'BIGINT', min: '-60', max: '1688' },
    ...['origin', 'carrier', 'state'].map((name) => ({ name, type: 'VARCHAR' })),
    ...['latitude', 'longitude'].map((name) => ({ name, type: 'DOUBLE' })),
  ],
  measures: [],
};
const start = withSource(
  draftOf({ name: 'c', type: 'Table' }, true),
  defaultQuery({ table: 'flights' }, source),
  source,
);
const edit = (draft: Draft, change: (query: StructuredQuery) => StructuredQuery) =>
  withQuery(draft, change(draft.chart.structuredQuery ?? {}), source);
const as = (draft: Draft, kind: string) => withKind(draft, kindNamed(kind), source);
const byOrigin = edit(start, (query) => withDimension(query, 0, { field: 'origin' }));
const byBoth = edit(byOrigin, (query) => addDimension(query, { field: 'carrier' }));

describe('a chart in the builder', () => {
  it('should start with the row count over time', () => {
    expect(chartOf(start)).toMatchObject({
      type: 'Line',
      title: 'Weekly flights',
      encoding: { x: 'week', y: ['count'] },
      structuredQuery: {
        dimensions: [{ field: 'date', grain: 'Week', name: 'week' }],
        measures: [{ aggregate: 'Count' }],
      },
    });
  });

  it('should limit a ranking, but not a map', () => {
    expect(chartOf(byOrigin)).toMatchObject({
      horizontal: true,
      limit: 15,
      structuredQuery: { sort: [{ by: 'count', descending: true }] },
    });
    for (const map of [
      as(byOrigin, 'Region map'),
      edit(byOrigin, (query) => withDimension(query, 0, { field: 'state' })),
    ]) {
      expect(chartOf(map)).toMatchObject({ type: 'RegionMap', encoding: { x: 'state', value: 'count' } });
      expect(chartOf(map).limit).toBeUndefined();
    }
  });

  it('should draw points from coordinates without grouping, and group again for a bar chart', () => {
    const points = as(byOrigin, 'Point map');
    expect(chartOf(points)).toMatchObject({
      encoding: { x: 'longitude', y: ['latitude'] },
      structuredQuery: { ungrouped: true },
    });
    expect(chartOf(points).limit).toBeUndefined();
    expect(chartOf(as(points, 'Line'))).toEqual(chartOf(start));
  });

  it('should compute Other of a pie in SQL, and only for the pie', () => {
    const pie = as(byBoth, 'Pie');
    expect(chartOf(pie).structuredQuery?.dimensions).toEqual([{ field: 'origin', top: { count: 7 } }]);
    expect(chartOf(as(pie, 'Bar')).structuredQuery?.dimensions).toEqual([{ field: 'origin' }]);
  });

  it('should rank whole categories of a chart with series', () => {
    expect(chartOf(as(byBoth, 'Ranking')).structuredQuery?.sort).toEqual([
      { by: 'origin', total: 'count', descending: true },
    ]);
  });

  it('should retain an order and a limit that the user chose', () => {
    const own = { ...byOrigin, chart: { ...byOrigin.chart, limit: 5 } };
    expect(chartOf(as(own, 'Bar'))).toMatchObject({
      limit: 5,
      structuredQuery: { sort: [{ by: 'count', descending: true }] },
    });
  });

  it('should follow a changed measure in its sort, filters and top N, and drop them with the measure', () => {
    const query: StructuredQuery = {
      dimensions: [{ field: 'origin', top: { count: 3, by: 'count' } }],
      measures: [{ aggregate: 'Count' }, { aggregate: 'Max', field: 'delay' }],
      filters: [{ measure: 'count', operator: 'GreaterThan', values: ['5'] }],
      sort: [{ by: 'count' }],
    };
    expect(withMeasure(query, 0, { aggregate: 'Max', field: 'delay' })).toMatchObject({
      dimensions: [{ top: { by: 'max_delay_2' } }],
      filters: [{ measure: 'max_delay_2' }],
      sort: [{ by: 'max_delay_2' }],
    });
    expect(withMeasure(query, 0, null)).toEqual({
      dimensions: [{ field: 'origin', top: { count: 3 } }],
      measures: [{ aggregate: 'Max', field: 'delay' }],
      filters: [],
      sort: [],
    });
  });

  it('should nest a pivot table, with totals and without a limit', () => {
    const pivot = edit(as(byBoth, 'Pivot table'), (query) => addDimension(query, { field: 'state' }));
    expect(chartOf(pivot)).toMatchObject({
      encoding: { x: 'carrier', y: ['origin', 'state'], value: 'count' },
      structuredQuery: { totals: { columns: ['carrier'] } },
    });
    expect(chartOf(pivot).limit).toBeUndefined();
    const plain = chartOf({ ...pivot, hidesTotals: true });
    expect(plain.structuredQuery?.totals).toBeUndefined();
    expect(
      chartOf(edit(draftOf(plain), (query) => addMeasure(query, { aggregate: 'Sum', field: 'delay' })))
        .encoding,
    ).toEqual({
      ...plain.encoding,
      values: ['sum_delay'],
    });
  });

  it('should draw the previous period as a comparison', () => {
    const compared = edit(start, (query) =>
      addMeasure(query, { aggregate: 'Count', calculation: 'PreviousPeriod' }),
    );
    expect(compared.chart.encoding).toEqual({ x: 'week', y: ['count'], compare: 'previous_count' });
  });

  it('should ignore an incomplete filter, and retain a custom encoding and title', () => {
    const custom = draftOf({
      ...chartOf(byBoth),
      title: 'Mine',
      encoding: { x: 'carrier', y: ['origin'], value: 'count' },
    });
    expect(
      chartOf(edit(custom, (query) => ({ ...query, filters: [{ field: 'state', operator: 'In' }] }))),
    ).toEqual(chartOf(custom));
  });

  it('should become every kind that is offered', () => {
    const two = edit(byBoth, (query) => addMeasure(query, { aggregate: 'Sum', field: 'delay' }));
    for (const draft of [
      start,
      byOrigin,
      two,
      as(two, 'Bar and line'),
      as(two, '100% bar'),
      as(start, 'Point map'),
    ]) {
      for (const kind of availableKinds(draft.chart.structuredQuery ?? {}, source))
        expect(kindOf(chartOf(withKind(draft, kind, source)))?.name).toBe(kind.name);
    }
  });

  it('should put time on the x axis, regardless of the column order', () => {
    const types = { who: 'VARCHAR', day: 'DATE', n: 'BIGINT', _grouping: 'VARCHAR' };
    const shape = shapeOf(Object.entries(types).map(([name, type]) => ({ name, type, nullable: true })));
    expect(appearanceOf(suggestKind(shape), shape)).toMatchObject({
      type: 'Line',
      encoding: { x: 'day', y: ['n'], series: 'who' },
    });
  });
});

describe('SQL from an earlier builder', () => {
  const sql = `SELECT
  date_trunc('month', date) AS month,
  "Full name",
  count(*) AS number_of_rows,
  quantile_cont(delay, 0.9) AS p90_delay
FROM sales."odd table"
GROUP BY 1, 2
ORDER BY 3 DESC, 1, 2
LIMIT 20`;

  it('should be converted with its column names, order and limit', () => {
    expect(convertLegacySql(sql)).toEqual({
      table: 'sales.odd table',
      dimensions: [{ field: 'date', name: 'month', grain: 'Month' }, { field: 'Full name' }],
      measures: [
        { aggregate: 'Count', name: 'number_of_rows' },
        { aggregate: 'P90', field: 'delay', name: 'p90_delay' },
      ],
      sort: [{ by: 'number_of_rows', descending: true }],
      limit: 20,
    });
  });

  it.each([
    ['GROUP BY', 'WHERE delay > 5\nGROUP BY'],
    ['"odd table"', 'a JOIN b USING (id)'],
    ['(delay,', '(delay + 1,'],
    ['AS p90_delay', 'AS slow'],
    ["'month', date) AS month", "'decade', date) AS decade"],
  ])('should stay SQL once %s was edited', (from, to) => {
    expect(convertLegacySql(sql.replace(from, to))).toBeNull();
  });
});
