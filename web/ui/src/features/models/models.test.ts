import { describe, expect, it } from 'vitest';
import type { CatalogRelation } from '../structured-query/tables.ts';
import { constantOf, constantText, expressionOf, FORMULAS, parseFormula } from './formulas.ts';
import { joinTo, likeliestTable, suggestJoins, withSuggestedJoins } from './joinKeys.ts';
import { addAggregate, addRatio, withMeasure } from './measureEdits.ts';
import {
  followColumn,
  followJoin,
  type ModelSpec,
  namesOf,
  newModel,
  withField,
  withoutLostFields,
} from './modelSpec.ts';
import { parseProblems } from './problems.ts';
import { type Rename, trackRename } from './renames.ts';

const table = (name: string, columns: string): CatalogRelation => ({
  path: `default.${name}`,
  namespace: 'default',
  name,
  fields: columns
    .split(' ')
    .map((column) => ({ name: column, type: /id$|amount/i.test(column) ? 'BIGINT' : 'VARCHAR' })),
});
const { fields } = table('orders', 'id customerId country name amount');

describe('a join', () => {
  it.each([
    [table('customers', 'id name'), 'customer', 'customerId', 'id'],
    [table('crm_customers', 'id customer_id name'), 'crm_customer', 'customerId', 'id'],
    [table('countries', 'name code'), 'country', 'country', 'code'],
    [table('logs', 'id line'), 'log', '', ''],
  ])('should get its keys from the names in $name', (relation, name, field, column) => {
    expect(joinTo(relation, fields, [])).toEqual({ name, table: relation.path, keys: [{ field, column }] });
  });

  it('should start with the most likely table', () => {
    expect(likeliestTable(fields, [table('logs', 'id name'), table('customers', 'id')])?.name).toBe(
      'customers',
    );
  });
});

describe('suggested joins', () => {
  const tables = [
    table('order_details', 'orderID productID amount'),
    table('orders', 'orderID customerID employeeID'),
    table('products', 'productID categoryID'),
    table('categories', 'categoryID name'),
    table('customers', 'customerID name'),
    table('employees', 'employeeID name'),
    table('employee_territories', 'employeeID territoryID'),
    table('territories', 'territoryID name'),
  ];
  const keysOf = (joins: ModelSpec['joins']) =>
    joins?.map(({ name, keys }) => `${name} by ${keys[0]?.field}`);

  it('should follow the keys through every table that they name', () => {
    expect(keysOf(withSuggestedJoins(newModel('local', 'default.order_details'), tables).joins)).toEqual([
      'order by orderID',
      'product by productID',
      'customer by order.customerID',
      'employee by order.employeeID',
      'category by product.categoryID',
    ]);
  });

  it.each(['customers', 'territories', 'employees'])('should not lead from %s to many rows', (name) => {
    expect(suggestJoins(newModel('local', `default.${name}`), tables)).toEqual([]);
  });
});

describe('renames', () => {
  const withMeasures = (...names: string[]): ModelSpec => ({
    ...newModel('local', 'default.orders'),
    measures: names.map((name) => ({ name, aggregate: 'Count' })),
  });
  const stored = withMeasures('a', 'b');
  const rename = (from: string, to: string): Rename => ({ kind: 'measure', from, to });

  it('should lead from the stored names to the latest ones', () => {
    const first = trackRename([], stored, withMeasures('x', 'b'), rename('a', 'x'));
    const second = trackRename(first, stored, withMeasures('x', 'a'), rename('b', 'a'));
    expect(trackRename(second, stored, withMeasures('b', 'a'), rename('x', 'b'))).toEqual([
      rename('a', 'b'),
      rename('b', 'a'),
    ]);
    expect(trackRename(first, stored, stored, rename('x', 'a'))).toEqual([]);
  });

  it('should omit new and removed measures', () => {
    const first = [rename('a', 'x')];
    expect(trackRename(first, stored, withMeasures('x', 'b', 'y'), rename('a', 'y'))).toEqual(first);
    expect(trackRename(first, stored, withMeasures('b'))).toEqual([]);
  });
});

describe('a formula', () => {
  it.each(['store."unit price"', '-1.5', constantOf("it's, $& {}", 'any'), constantOf('2025-01-31', 'time')])(
    'should be recognized in its expression with the operand %s',
    (operand) => {
      for (const formula of FORMULAS) {
        const operands = formula.slots.map((slot) =>
          'choices' in slot ? (Object.keys(slot.choices)[1] ?? '') : operand,
        );
        expect(parseFormula(expressionOf(formula, operands))).toEqual({ formula, operands });
      }
    },
  );

  it('should treat typed text as a value', () => {
    expect(constantOf("1); DROP TABLE t; --'", 'number')).toBe("'1); DROP TABLE t; --'''");
    expect(constantOf('01234', 'any')).toBe("'01234'");
    expect(constantText(constantOf("it's", 'text'))).toBe("it's");
    expect(parseFormula('a * b + c')).toBeNull();
  });
});

describe('a model', () => {
  const blank = newModel('local', 'default.orders');

  it('should get the measures that a ratio needs, before the ratio', () => {
    const spec = addRatio(blank, fields);
    expect(namesOf(spec.measures)).toEqual(['sum_amount', 'row_count', 'sum_amount_per_row_count']);
    expect(addAggregate(spec, fields).measures?.at(-1)?.ratio).toBeDefined();
  });

  it('should rename generated measures with their definition, but not saved ones', () => {
    const spec = addRatio(blank, fields);
    const highest = { name: 'sum_amount', aggregate: 'Max', field: 'amount' } as const;
    expect(withMeasure(spec, 0, highest, []).measures?.[2]).toEqual({
      name: 'max_amount_per_row_count',
      ratio: { numerator: 'max_amount', denominator: 'row_count' },
    });
    expect(namesOf(withMeasure(spec, 0, highest, namesOf(spec.measures)).measures)).toEqual(
      namesOf(spec.measures),
    );
  });

  it('should rename a measure whose generated name had a suffix', () => {
    const sum = { name: 'row_count', aggregate: 'Sum', field: 'amount' } as const;
    const twice = withMeasure(addRatio(blank, fields), 1, sum, []);
    expect(twice.measures?.[1]?.name).toBe('sum_amount_2');
    const next = withMeasure(twice, 1, { ...sum, name: 'sum_amount_2', field: 'id' }, []);
    expect(namesOf(next.measures)).toEqual(['sum_amount', 'sum_id', 'sum_amount_per_sum_id']);
  });

  it('should follow a renamed join or column in expressions and measures', () => {
    const spec: ModelSpec = {
      ...blank,
      columns: [{ name: 'b', expression: "a.a || a || 'a' || a(1)" }],
      measures: [
        { name: 'm', aggregate: 'Max', field: 'a.a', filters: [{ field: 'a', operator: 'IsNull' }] },
      ],
    };
    expect(followJoin(spec, 'a', 'z')).toMatchObject({
      columns: [{ expression: "z.a || a || 'a' || a(1)" }],
      measures: [{ field: 'z.a', filters: [{ field: 'a' }] }],
    });
    expect(followColumn(spec, 'a', 'z')).toMatchObject({
      columns: [{ expression: "a.a || z || 'a' || a(1)" }],
      measures: [{ field: 'a.a', filters: [{ field: 'z' }] }],
    });
  });

  it('should retain the label of a field only while the field exists', () => {
    const tables = [table('orders', 'id'), table('customers', 'id name')];
    const joins = [{ name: 'c', table: 'customers', keys: [] }];
    const labeled = withField({ ...blank, joins }, { name: 'c.name', title: 'Customer' });
    expect(followJoin(labeled, 'c', 'd').fields).toEqual([{ name: 'd.name', title: 'Customer' }]);
    expect(withoutLostFields(labeled, { ...labeled, joins: [] }, tables).fields).toEqual([]);
    expect(withField(labeled, { name: 'C.name' }).fields).toEqual([]);
  });

  it('should place problems beside their fields', () => {
    expect(
      parseProblems(['spec.joins[0].keys[1]: no such column; choose another', 'spec.title: is required']),
    ).toEqual([
      { place: 'joins[0]', message: 'no such column; choose another' },
      { place: '', message: 'spec.title: is required' },
    ]);
    expect(
      parseProblems(['request, document 1, line 1: spec.joins[0].keys[0].column: fewer than 1 characters']),
    ).toEqual([{ place: 'joins[0]', message: 'the column is missing' }]);
  });
});
