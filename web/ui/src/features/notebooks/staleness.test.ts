import { describe, expect, it } from 'vitest';
import * as Y from 'yjs';
import type { CellRun, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { modifiesData, undefinedParameters, withDependents } from './dependencies.ts';
import { NotebookDocument } from './document.ts';
import { type CellChart, changeCell, moveCell, renameCell, withValues } from './notebook.ts';
import { newParameterName } from './Parameters.tsx';
import { type CellResult, followRenames } from './results.ts';
import { definitionOf, staleCells } from './staleness.ts';

const query = (name: string, sql: string): NotebookCell => ({ name, type: 'Query', sql });
const summary = (chart: Partial<CellChart> = {}): NotebookCell => ({
  name: 'chart',
  type: 'Chart',
  chart: { query: 'top', type: 'Table', structuredQuery: { measures: [{ aggregate: 'Count' }] }, ...chart },
});
const CALENDAR = { timeZone: 'America/New_York', weekStart: 'Monday', fiscalYearStartMonth: 2 } as const;
const BASE = 'SELECT * FROM staged WHERE n > $least';
const NOTEBOOK: NotebookSpec = {
  title: 'T',
  warehouseRef: { name: 'local' },
  parameters: [{ name: 'least', type: 'Number', default: '1' }],
  cells: [
    query('load', 'CREATE OR REPLACE TABLE "default".Staged AS SELECT 1 AS n'),
    query('big-ones', BASE),
    query('top', 'SELECT * FROM big_ones LIMIT 5'),
    summary(),
    query('apart', "WITH top AS (SELECT 'FROM staged' AS big_ones) SELECT big_ones FROM top"),
  ],
};

/** Returns the results of running the notebook from top to bottom, as the server records them. */
function results(changes: Record<string, { ran: number; snapshot?: number }> = {}) {
  return new Map(
    NOTEBOOK.cells.map((cell, i) => {
      const { ran = i, snapshot = 0 } = changes[cell.name] ?? {};
      const result = {
        sql: definitionOf(cell, NOTEBOOK.cells, CALENDAR),
        reads: ['top', 'chart'].includes(cell.name) ? { 'big-ones': BASE } : {},
        values: ['big-ones', 'top', 'chart'].includes(cell.name) ? { least: '1' } : {},
        status: {
          submittedEpochMillis: ran,
          stats: { tables: [{ name: 't', committedEpochMillis: snapshot }] },
        },
      };
      return [cell.name, result as unknown as CellResult];
    }),
  );
}
const stale = (spec: NotebookSpec, ran = results()) => [...staleCells(spec, ran).keys()];
const DOWNSTREAM = ['big-ones', 'top', 'chart'];

describe('a result', () => {
  it('should be out of date after its SQL, a cell that it reads or a parameter has changed', () => {
    expect(stale(NOTEBOOK)).toEqual([]);
    expect([...staleCells(changeCell(NOTEBOOK, query('big-ones', 'SELECT 2')), results())]).toEqual([
      ['big-ones', 'Its SQL has changed.'],
      ['top', 'The cell big-ones has changed.'],
      ['chart', 'The cell big-ones has changed.'],
    ]);
    expect(stale(changeCell(NOTEBOOK, query('top', 'SELECT 2')))).toEqual(['top', 'chart']);
    expect(stale(withValues(NOTEBOOK, () => '2'))).toEqual(DOWNSTREAM);
    expect(stale({ ...NOTEBOOK, parameters: [] })).toEqual(DOWNSTREAM);
    expect(stale(moveCell(NOTEBOOK, 'big-ones', 4))).toEqual(['top', 'chart']);
  });

  it('should be out of date after a cell has changed a table that it reads', () => {
    expect(stale(NOTEBOOK, results({ load: { ran: 9 } }))).toEqual(DOWNSTREAM);
    expect(stale(changeCell(NOTEBOOK, query('load', 'DELETE FROM staged')))).toEqual(['load', ...DOWNSTREAM]);
  });

  it('should be out of date only if a later run of its input saw newer data', () => {
    expect(stale(NOTEBOOK, results({ top: { ran: 9 } }))).toEqual([]);
    expect(stale(NOTEBOOK, results({ top: { ran: 9, snapshot: 8 } }))).toEqual(['chart']);
  });

  it('of a chart should be out of date in another calendar', () => {
    expect([...staleCells(NOTEBOOK, results(), CALENDAR)]).toEqual([]);
    expect([...staleCells(NOTEBOOK, results(), { ...CALENDAR, fiscalYearStartMonth: 1 })]).toEqual([
      ['chart', 'The calendar has changed.'],
    ]);
  });

  it('of a chart should survive renames and defaults, but no change of its query', () => {
    const renamed = renameCell(renameCell(NOTEBOOK, 'chart', 'count').spec, 'top', 'best').spec;
    const runs = [...results()].map(([name, result]) => ({ ...result, name })) as unknown as CellRun[];
    const followed = followRenames(runs, renamed.cells) as unknown as (CellResult & { name: string })[];
    expect(followed.map(({ name }) => name)).toEqual(renamed.cells.map(({ name }) => name));
    expect(stale(renamed, new Map(followed.map((run) => [run.name, run])))).toEqual([]);

    const measures = [{ aggregate: 'Count' as const }];
    const changed = (chart: Partial<CellChart>) => stale(changeCell(NOTEBOOK, summary(chart)));
    expect(changed({ title: 'N', structuredQuery: { filters: [], ungrouped: false, measures } })).toEqual([]);
    expect(changed({ structuredQuery: { measures, limit: 1 } })).toEqual(['chart']);
  });
});

describe('dependencies', () => {
  it('should follow cells, charts and written tables, but not local names or strings', () => {
    const dependents = (name: string) => withDependents(NOTEBOOK, name).map((cell) => cell.name);
    expect(dependents('load')).toEqual(['load', ...DOWNSTREAM]);
    expect(dependents('top')).toEqual(['top', 'chart']);
  });

  it.each([
    ['-- INSERT\nSELECT replace(a, b, c) FROM t', false],
    ['WITH a AS (SELECT 1) FROM a', false],
    ['WITH a AS (SELECT 1) INSERT INTO t FROM a', true],
    ['EXPLAIN ANALYZE DELETE FROM t', true],
    ['GRANT SELECT ON t TO r', true],
  ])('should know whether %j modifies data', (sql, modifies) => {
    expect(modifiesData(query('a', sql))).toBe(modifies);
  });

  it('should name the parameters that are not defined', () => {
    const cell = query('a', "SELECT $least, $Country, $country, '$quoted', $1 -- $comment");
    expect(undefinedParameters(cell, NOTEBOOK)).toEqual(['country']);
    expect(newParameterName({ ...NOTEBOOK, cells: [cell] })).toBe('country');
    expect(newParameterName(NOTEBOOK)).toBe('value_1');
  });
});

it('should never mix the structured query of one user with the encoding of another', () => {
  const [ana, ben] = [new NotebookDocument(new Y.Doc()), new NotebookDocument(new Y.Doc())];
  const send = (from: NotebookDocument, to: NotebookDocument) =>
    Y.applyUpdate(to.doc, Y.encodeStateAsUpdate(from.doc));
  ana.write(NOTEBOOK);
  send(ana, ben);
  const versions = [
    summary({ type: 'BigNumber', encoding: { value: 'count' } }),
    summary({ structuredQuery: { measures: [{ aggregate: 'Sum', field: 'n' }] } }),
  ];

  ana.write(changeCell(ana.read(), versions[0] as NotebookCell));
  ben.write(changeCell(ben.read(), versions[1] as NotebookCell));
  send(ana, ben);
  send(ben, ana);

  expect(ana.read()).toEqual(ben.read());
  expect(versions).toContainEqual(ana.read().cells[3]);
  ana.write(renameCell(ana.read(), 'top', 'best').spec);
  expect(ana.read().cells[3]?.chart?.query).toBe('best');
});
