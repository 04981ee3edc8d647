import { describe, expect, it } from 'vitest';
import { fromJupyter } from './importExport.ts';

const imported = (sources: string[], tables: string[] = []) =>
  fromJupyter(JSON.stringify({ cells: sources.map((source) => ({ cell_type: 'code', source })) }), tables);
const statements = (sources: string[], tables?: string[]) =>
  imported(sources, tables).cells.flatMap((cell) => cell.sql ?? []);

describe('a Jupyter import', () => {
  it('should bind a saved name to its latest definition, also when a table has that name', () => {
    expect(statements(['%sql --save a SELECT 1', '%sql -S a SELECT 2', '%sql FROM a'])).toEqual([
      'SELECT 1',
      'SELECT 2',
      'WITH a AS (SELECT * FROM a_2)\nFROM a',
    ]);
    expect(statements(['%sql -S t SELECT 1', '%sql FROM t'], ['t'])[1]).toBe(
      'WITH t AS (SELECT * FROM t_2)\nFROM t',
    );
  });

  it('should make a parameter of each value of a variable', () => {
    const query = "%sql n << FROM t WHERE c = '{{city}}'";
    const { cells, parameters } = imported(["city = 'Oslo'", query, "city = 'Rome'", query]);
    expect(cells.flatMap((cell) => cell.sql ?? [])).toEqual([
      'FROM t WHERE c = $city',
      'FROM t WHERE c = $city_2',
    ]);
    expect(parameters?.map((each) => each.default)).toEqual(['Oslo', 'Rome']);
  });

  it('should list a statement whose variable is computed instead of running it', () => {
    const { cells } = imported([
      "c = 'a'\nc = c.upper()",
      "%sql FROM t WHERE c = '{{c}}'",
      '%sql --persist df',
    ]);
    expect(cells.filter((cell) => cell.sql)).toEqual([]);
    expect(cells[0]?.text).toMatch(/Cell 2.*template[\s\S]*Cell 3.*--persist/);
  });

  it('should list named parameters and cells with several statements', () => {
    const { cells } = imported(['n = 1', "%sql SELECT :n, 'a;b'::text", '%%sql\nSELECT 1; SELECT 2;']);
    expect(cells[0]?.text).toMatch(/Cell 2.*`:n` is not translated[\s\S]*Cell 3.*several statements/);
    expect(cells[0]?.text).not.toMatch(/Cell 2.*several statements/);
  });
});
