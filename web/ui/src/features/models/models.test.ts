import { describe, expect, it } from 'vitest';
import type { CatalogRelation } from '../structured-query/tables.ts';
import { constantOf, constantText, expressionOf, FORMULAS, parseFormula } from './formulas.ts';
import { joinTo, likeliestTable } from './joinKeys.ts';
import { addAggregate, addRatio, withMeasure } from './measureEdits.ts';
import { followColumn, followJoin, type ModelSpec, namesOf, newModel } from './modelSpec.ts';
import { parseProblems } from './problems.ts';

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

  it('should place problems beside their fields', () => {
    expect(
      parseProblems(['spec.joins[0].keys[1]: no such column; choose another', 'spec.title: is required']),
    ).toEqual([
      { place: 'joins[0]', message: 'no such column; choose another' },
      { place: '', message: 'spec.title: is required' },
    ]);
  });
});
