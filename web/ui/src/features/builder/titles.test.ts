import { describe, expect, it } from 'vitest';
import type { QueryDimension, QueryMeasure } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { titleForGrain } from '../dashboard-model/grainTitle.ts';
import { matching, pickablesOf } from '../structured-query/FieldPicker.tsx';
import { defaultQuery } from './defaults.ts';
import { draftOf, withQuery } from './draft.ts';
import type { SourceFields } from './source.ts';
import { nounOf, titleOf } from './titles.ts';

const joined = (name: string, type = 'VARCHAR') => ({ name, type, joined: true });
const source: SourceFields = {
  fields: [
    { name: 'row_id', type: 'BIGINT', hidden: true },
    { name: 'orderID', type: 'BIGINT' },
    { name: 'quantity', type: 'BIGINT', description: 'Units of the product' },
    joined('order.orderDate', 'TIMESTAMP'),
    ...[
      'order.shipCountry',
      'product.productName',
      'category.categoryName',
      'employee.lastName',
      'customer.companyName',
      'supplier.companyName',
      'customer.fax',
    ].map((name) => joined(name)),
  ],
  measures: [{ name: 'revenue' }],
  titles: { 'customer.fax': 'Fax name' },
};
const revenue = { measure: 'revenue' };
const month = { field: 'order.orderDate', grain: 'Month' } as const;
const country = { field: 'order.shipCountry' };

describe('a generated title', () => {
  it.each<[string, ChartSpec['type'], QueryDimension[], QueryMeasure[]]>([
    ['Revenue', 'BigNumber', [], [revenue]],
    ['Revenue by product', 'Bar', [{ field: 'product.productName' }], [revenue]],
    ['Monthly revenue', 'Line', [month], [revenue, { ...revenue, calculation: 'PreviousPeriod' }]],
    [
      'Revenue in the latest month',
      'BigNumber',
      [month],
      [revenue, { ...revenue, calculation: 'PreviousPeriod' }],
    ],
    [
      'Cumulative revenue by ship country',
      'Area',
      [month, country],
      [{ ...revenue, calculation: 'RunningTotal' }],
    ],
    [
      '6-month average of revenue',
      'Line',
      [month],
      [{ ...revenue, calculation: 'MovingAverage', periods: 6 }],
    ],
    [
      'Share of revenue by month and ship country',
      'Bar',
      [month, country],
      [{ ...revenue, calculation: 'Share' }],
    ],
    [
      'Revenue and orders by category and year',
      'PivotTable',
      [{ field: 'category.categoryName' }, { ...month, grain: 'Year' }],
      [revenue, { aggregate: 'CountDistinct', field: 'orderID' }],
    ],
    ['Order details by weekday', 'Bar', [{ ...month, grain: 'Weekday' }], [{ aggregate: 'Count' }]],
    [
      'Average quantity by ship country (top 5)',
      'Bar',
      [{ ...country, top: { count: 5, other: false } }],
      [{ aggregate: 'Average', field: 'quantity' }],
    ],
  ])('should be "%s"', (title, type, dimensions, measures) => {
    expect(
      titleOf({ name: 'c', type, structuredQuery: { model: 'order-details', dimensions, measures } }, source),
    ).toBe(title);
  });

  it('should name a field by its title, or as briefly as is unambiguous', () => {
    const fields = [
      'order.orderDate',
      'category.categoryName',
      'customer.companyName',
      'employee.lastName',
      'customer.fax',
    ];
    expect(fields.map((field) => nounOf(field, source))).toEqual([
      'Order date',
      'Category',
      'Customer company',
      'Last name',
      'Fax name',
    ]);
  });

  it('should replace the title of an earlier builder only when the query changes', () => {
    const structuredQuery = { model: 'sales', dimensions: [country], measures: [revenue] };
    const title = 'Revenue by order shipCountry';
    const draft = draftOf({ name: 'c', type: 'Bar', title, structuredQuery });
    expect(withQuery(draft, { ...structuredQuery, limit: 3 }, source).chart.title).toBe(title);
    expect(withQuery(draft, { ...structuredQuery, dimensions: [month] }, source).chart.title).toBe(
      'Monthly revenue',
    );
  });

  it('should follow a switched grain', () => {
    const titles = [
      'Monthly revenue',
      'Revenue by category and month',
      'Revenue in the latest month',
      'Month-end stock',
    ];
    expect(titles.map((title) => titleForGrain(title, 'Month', 'Day'))).toEqual([
      'Daily revenue',
      'Revenue by category and day',
      'Revenue in the latest day',
      'Month-end stock',
    ]);
  });
});

describe('the fields of a model', () => {
  it('should start a chart with a joined date if the table has no date or category', () => {
    expect(defaultQuery({ model: 'sales' }, source).dimensions).toMatchObject([month]);
  });

  it('should be listed by join, without hidden fields that are not in use', () => {
    const entries = pickablesOf(source.fields, { order: 'Purchase' });
    expect(entries.slice(0, 4).map(({ group, short }) => `${group}: ${short}`)).toEqual([
      'Columns: Order ID',
      'Columns: Quantity',
      'Purchase: Order date',
      'Purchase: Ship country',
    ]);
    expect(pickablesOf(source.fields, {}, ['row_id'])[0]?.name).toBe('row_id');
  });

  it('should be found by label before description', () => {
    const found = (text: string) => matching(pickablesOf(source.fields), text).map(({ name }) => name);
    expect(found('product')).toEqual(['product.productName', 'quantity']);
    expect(found('country ship')).toEqual(['order.shipCountry']);
  });
});
