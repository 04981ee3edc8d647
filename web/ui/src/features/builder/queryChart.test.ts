import { describe, expect, it } from 'vitest';
import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { addChart } from '../dashboard-model/spec.ts';
import type { BuilderQuery } from './builderQuery.ts';
import { compacted } from './gridLayout.ts';
import { type ChartKind, KINDS } from './kinds.ts';
import { builderQueryOf, queryForKind, withQuery } from './queryChart.ts';

const fields = ['city', 'item', 'size'].map((name) => ({ name, type: 'VARCHAR' }));
const query: BuilderQuery = {
  table: 'sales',
  groups: fields.map(({ name }) => ({ column: name })),
  measures: [{ aggregate: 'count' }, { aggregate: 'distinct', column: 'size' }],
  order: 'largest',
  limit: 15,
};
const blank: ChartSpec = { name: 'c', type: 'Table' };
function chosen(name: string, change: Partial<BuilderQuery> = {}): ChartSpec {
  const kind = KINDS.find((item) => item.name === name) as ChartKind;
  return withQuery(blank, { ...queryForKind(kind, query, fields), ...change }, fields, kind);
}

describe('a chart from the builder', () => {
  it('should show every group and measure of a pivot table', () => {
    expect(chosen('Pivot table').encoding).toEqual({
      x: 'city',
      y: ['item', 'size'],
      value: 'number_of_rows',
      values: ['distinct_size'],
    });
  });

  it('should aggregate a pie in SQL, over all rows', () => {
    const pie = chosen('Pie');
    expect(pie.sql).toMatch(/GROUP BY 1\nORDER BY 2 DESC, 1$/);
    expect(pie.limit).toBeUndefined();
  });

  it('should rank and limit whole categories of a stack', () => {
    const stack = chosen('Stacked bar', { order: 'largest', limit: 5 });
    expect(stack.limit).toBe(5);
    expect(stack.sql).toMatch(/ORDER BY max\("category total"\) DESC, 1, 2$/);
    expect(builderQueryOf(stack)).toMatchObject({ order: 'largest', limit: 5, category: 0 });
  });
});

describe('the layout of a draft', () => {
  it('should have no gap above an added chart, as in the editor', () => {
    const start: DashboardSpec = {
      title: 'T',
      warehouseRef: { name: 'local' },
      charts: [blank],
      layout: [{ chart: 'c', x: 0, y: 0, w: 6, h: 17 }],
    };
    const added = ['Text', 'BigNumber'].reduce(
      (spec, type) => addChart(spec, { ...blank, title: type, type: type as ChartSpec['type'] }, ''),
      start,
    );
    const withoutText = { ...added, charts: added.charts.filter((chart) => chart.type !== 'Text') };
    expect(compacted(withoutText).layout?.find((item) => item.chart === 'bignumber')?.y).toBe(17);
    expect(compacted(start)).toBe(start);
  });
});
