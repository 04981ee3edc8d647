import { describe, expect, it } from 'vitest';
import { stringify } from '../../api/exactJson.ts';
import type { Catalog } from '../../api/types.ts';
import { columnsAt } from '../editor/columnCompletion.ts';
import { formatSql, meaningOf } from './formatSql.ts';
import { type Parameter, parameterNames, parameterValues } from './parameters.ts';
import { matchingRows, matchSummary } from './resultFilter.ts';

describe('named parameters', () => {
  it('finds each name once, outside strings and comments', () => {
    expect(parameterNames("SELECT $b, '$c', $A, $$ $d $$, $1, a$e, $a -- $f")).toEqual(['b', 'a']);
  });

  it('sends typed values in the order of the statement, without rounding', () => {
    const inputs: Parameter[] = [
      { name: 'big', type: 'Number', value: '9007199254740993' },
      { name: 'none', type: 'Null', value: '' },
      { name: 'flag', type: 'Boolean', value: 'false' },
      { name: 'small', type: 'Number', value: ' 1.5' },
      { name: 'text', type: 'Text', value: "007' --" },
    ];
    expect(stringify(parameterValues('SELECT $text, $small, $big, $flag, $none', inputs))).toBe(
      `["007' --",1.5,9007199254740993,false,null]`,
    );
  });

  it('names a missing or invalid value', () => {
    expect(() => parameterValues('SELECT $state', [])).toThrow('Enter a value for $state.');
    expect(() => parameterValues('SELECT $n', [{ name: 'n', type: 'Number', value: '1,5' }])).toThrow(
      '$n is not a number',
    );
  });
});

describe('formatting', () => {
  it('changes only whitespace', () => {
    expect(formatSql("select a::int,'x  y' Month from t where b<-1 and c=$state -- why")).toBe(
      "select\n  a::int,\n  'x  y' Month\nfrom\n  t\nwhere\n  b < -1\n  and c = $state -- why",
    );
  });

  it.each([
    ['a ~~~~ b', 'a ~~~ ~ b'],
    ['- -1', '--1'],
    ["'a'\n'b'", "'a' 'b'"],
    ['0x1F', '0 x1F'],
    ["x'1F'", "x '1F'"],
    ['a -- b\nc', 'a -- b c'],
  ])('distinguishes %j from %j', (a, b) => {
    expect(meaningOf(a)).not.toEqual(meaningOf(b));
  });

  it('refuses text that the library would change or cannot parse', () => {
    expect(() => formatSql('SELECT a ~~~~ b')).toThrow('could change the meaning');
    expect(() => formatSql('SELECT (1')).toThrow('cannot parse');
  });
});

describe('column completion', () => {
  const table = (name: string, column: string) => ({ name, columns: [{ name: column, type: 'VARCHAR' }] });
  const catalog = {
    namespaces: [
      { name: 'default', tables: [table('flights', 'origin'), table('orders', 'id')] },
      { name: 'sales', tables: [table('orders', 'Order Date')] },
    ],
  } as Catalog;
  const at = (text: string) =>
    columnsAt(text.replace('|', ''), text.indexOf('|'), catalog).map(({ apply }) => apply);

  it('offers the columns of the tables in the current statement', () => {
    expect(at('SELECT o| FROM Flights JOIN sales.orders ON true')).toEqual(['origin', '"Order Date"']);
    expect(at('FROM flights; SELECT |; FROM orders')).toEqual([]);
    expect(at("SELECT 'o|' FROM flights")).toEqual([]);
  });
});

describe('the result filter', () => {
  it('matches stored and displayed values', () => {
    const columns = ['VARCHAR', 'BIGINT'].map((type) => ({ name: type, type, nullable: true }));
    const rows = [
      ['Chicago', 12_345],
      [null, 7],
    ];
    for (const text of ['CHIC', '12345', '12,345'])
      expect(matchingRows({ columns, rows }, text)).toEqual([rows[0]]);
    expect(matchingRows({ columns, rows }, 'null')).toEqual([rows[1]]);
  });

  it('reports rows that it did not search', () => {
    expect(matchSummary(2, 5, 5, false)).toBe('2 of 5 rows');
    expect(matchSummary(2, 10_000, 50_000, false)).toContain('Only the first 10,000 of 50,000 rows');
    expect(matchSummary(2, 1000, 1000, true)).toContain('Only the first 1,000 rows');
  });
});
