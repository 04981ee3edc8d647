import { expect, it } from 'vitest';
import type { Period } from '../../ui/periods.ts';
import type { RenderSpec } from '../charts/data.ts';
import { grainsOf, lookBack, withGrain } from './grainSwitch.ts';

it.each<[number, Period, Period, number | undefined]>([
  [1, 'Year', 'Month', 1],
  [12, 'Month', 'Quarter', 4],
  [12, 'Month', 'Year', 1],
  [12, 'Month', 'Week', 52],
  [4, 'Quarter', 'Day', 364],
  [365, 'Day', 'Month', 12],
  [52, 'Week', 'Quarter', 4],
  [7, 'Day', 'Hour', 168],
  [14, 'Day', 'Week', 2],
  [3, 'Month', 'Week', undefined],
  [7, 'Day', 'Month', undefined],
  [12, 'Month', 'Hour', undefined],
])('should convert %i periods of a %s to a %s', (periods, from, to, expected) => {
  expect(lookBack(periods, from, to)).toBe(expected);
});

const chart: RenderSpec = {
  name: 'c',
  title: 'Monthly revenue',
  type: 'Line',
  structuredQuery: {
    table: 't',
    dimensions: [{ field: 'd', grain: 'Month' }],
    measures: [{ aggregate: 'Count', calculation: 'Change', periods: 3 }],
  },
};

it('should name the new grain, and convert the distance of a comparison', () => {
  expect(withGrain(chart, 'Week')).toMatchObject({
    title: 'Weekly revenue',
    structuredQuery: { measures: [{ periods: 1 }] },
  });
  expect(withGrain({ ...chart, title: 'Sales' }, 'Quarter')).toMatchObject({
    subtitle: 'by quarter',
  });
  expect(withGrain(chart, 'Month')).toBe(chart);
});

it('should offer grains only if a chart has one', () => {
  expect(grainsOf([{ name: 's', type: 'Table', sql: 'SELECT 1' }])).toEqual([]);
  expect(grainsOf([chart])).toEqual(['Day', 'Week', 'Month', 'Quarter', 'Year']);
});
