import { describe, expect, it } from 'vitest';
import { highlightSql, tableName } from './sql.ts';

const kinds = (sql: string) => Object.fromEntries(highlightSql(sql).map((p) => [p.text, p.className]));

describe('highlightSql', () => {
  it('should be lossless', () => {
    const sql = "SELECT 'it''s', \"a b\", 1.5e3 -- note\nFROM t /* c */ WHERE x = $1";
    expect(
      highlightSql(sql)
        .map((p) => p.text)
        .join(''),
    ).toBe(sql);
  });

  it('should classify keywords, functions, strings and numbers', () => {
    expect(kinds("SELECT count(*) FROM t WHERE a = 'x' AND b > 3")).toMatchObject({
      SELECT: 'k',
      count: 'f',
      "'x'": 's',
      '3': 'n',
    });
  });

  it('should treat DATE as a keyword only before a literal', () => {
    expect(kinds('CAST(date AS x)')['(date ']).toBe('');
    expect(kinds("DATE '2001-01-01'").DATE).toBe('k');
  });
});

describe('tableName', () => {
  it('should be quoted only where necessary', () => {
    expect(tableName('default', 'flights')).toBe('flights');
    expect(tableName('ops', 'Flüge "x"')).toBe('ops."Flüge ""x"""');
    expect(tableName('order', 'select')).toBe('"order"."select"');
  });
});
