import { describe, expect, it } from 'vitest';
import type { Catalog, QueryStatus } from '../../api/types.ts';
import { progressLabels } from '../queries/progress.ts';
import { delimited, field, isWrittenInBrowser } from './export.ts';
import { recentStatements } from './HistoryList.tsx';
import { suggestChart } from './QuickChart.tsx';
import type { RunResult } from './runs.ts';
import { visibleNodes } from './schemaNodes.ts';
import singleStatements from './singleStatements.json';
import { statementsOf, stillContains } from './statements.ts';
import {
  addTab,
  closeTab,
  editTab,
  linkTab,
  loadTabs,
  markSent,
  mergeTabs,
  nameOf,
  saveTabs,
  type TabsState,
} from './tabs.ts';

const status = (more: Partial<QueryStatus>): QueryStatus =>
  ({
    state: 'RUNNING',
    sql: 'SELECT 1',
    origin: { kind: 'CONSOLE' },
    stats: { percent: 62, rowsRead: 1_861_200, rowsTotal: 3_000_000, bytesRead: 0, bytesReturned: 5_800_000 },
    ...more,
  }) as QueryStatus;

describe('progress', () => {
  it('should be described as text', () => {
    expect(progressLabels(status({}), 12_400).join(' · ')).toBe(
      '62% · 1,861,200 of 3,000,000 rows · 5.8 MB · 12.4 s elapsed, about 7.60 s left',
    );
    expect(progressLabels(status({ state: 'QUEUED' }), 900)[0]).toBe('Queued');
  });

  it('should name the wait of a queued query', () => {
    const queued = status({ state: 'QUEUED', warnings: ['The query is waiting for a free slot.'] });
    expect(progressLabels(queued, 900)[0]).toBe('The query is waiting for a free slot');
  });

  it('should not estimate the remaining time without progress', () => {
    const unknown = status({ stats: { ...status({}).stats, percent: -1, rowsTotal: 0, bytesReturned: 0 } });
    expect(progressLabels(unknown, 2000)).toEqual(['Running', '2.00 s elapsed']);
  });
});

describe('tabs', () => {
  const item: TabsState = { tabs: [{ id: 'a', name: 'A', sql: '' }], last: 'a' };

  it('should be named by comment or table', () => {
    expect(nameOf('-- Minutes lost\nSELECT 1', 'x')).toBe('Minutes lost');
    expect(nameOf('select * from ops.flights where 1', 'x')).toBe('ops.flights');
    expect(nameOf('SELECT 1', 'Query 3')).toBe('Query 3');
  });

  it('should open, edit and close', () => {
    const two = addTab(item, 'SELECT 1 FROM t');
    expect(two.tabs).toHaveLength(2);
    expect(two.tabs.at(-1)?.id).toBe(two.last);
    expect(closeTab(two, two.last).last).toBe('a');
    expect(closeTab(item, 'a').tabs).toHaveLength(1);
    expect(editTab(item, 'a', 'SELECT * FROM u').tabs[0]).toMatchObject({
      name: 'u',
      sql: 'SELECT * FROM u',
    });
  });
});

describe('tabs on the server', () => {
  const stored = [
    { id: 'a', name: 'A', sql: 'SELECT 1' },
    { id: 'b', name: 'B', sql: 'SELECT 2' },
  ];

  it('should be merged, with unsent local changes taking precedence', () => {
    const local: TabsState = {
      tabs: [
        { id: 'a', name: 'A', sql: 'SELECT 10' },
        { id: 'c', name: 'C', sql: 'SELECT 3' },
        { id: 'closed-elsewhere', name: 'D', sql: 'SELECT 4' },
      ],
      last: 'c',
      unsent: ['a', 'c'],
    };
    const merged = mergeTabs(local, stored);
    expect(merged.tabs.map((tab) => tab.sql)).toEqual(['SELECT 10', 'SELECT 2', 'SELECT 3']);
    expect(merged.last).toBe('c');
  });

  it('should receive the tabs that predate server-side storage', () => {
    const old: TabsState = { tabs: [{ id: 'x', name: 'X', sql: 'SELECT 5' }], last: 'x' };
    expect(mergeTabs(old, []).unsent).toEqual(['x']);
  });

  it('should be sent again if edited while being sent', () => {
    const first = editTab({ tabs: [{ id: 'a', name: 'A', sql: '' }], last: 'a' }, 'a', 'SELECT 1');
    const sent = first.tabs[0];
    if (!sent) throw new Error('no tab');
    expect(markSent(first, sent).unsent).toEqual([]);
    expect(markSent(editTab(first, 'a', 'SELECT 12'), sent).unsent).toEqual(['a']);
  });

  it('should keep the name of a saved query', () => {
    const linked = linkTab({ tabs: [{ id: 'a', name: 'A', sql: '' }], last: 'a' }, 'a', {
      id: 'q',
      title: 'Late flights',
    });
    expect(editTab(linked, 'a', 'SELECT * FROM u').tabs[0]).toMatchObject({
      name: 'Late flights',
      savedQuery: 'q',
    });
  });
});

describe('tabs of several users', () => {
  it('should be stored separately, with legacy tabs adopted once', () => {
    const tabs: TabsState = { tabs: [{ id: 'a', name: 'A', sql: 'SELECT 1' }], last: 'a' };
    localStorage.setItem('weir.console', JSON.stringify(tabs));
    expect(loadTabs('ada')).toEqual(tabs);
    expect(loadTabs('grace').tabs[0]?.sql).toBe('');
    saveTabs('grace', { ...tabs, last: 'b' });
    expect(loadTabs('ada').last).toBe('a');
  });
});

describe('statements', () => {
  it('should be split only at terminating semicolons', () => {
    expect(statementsOf('SELECT \';\' AS "a;b"; -- one; two\nSELECT 2;;\n')).toEqual([
      'SELECT \';\' AS "a;b"',
      '-- one; two\nSELECT 2',
    ]);
    expect(statementsOf(' -- nothing\n;')).toEqual([]);
    expect(statementsOf('SELECT 1')).toEqual(['SELECT 1']);
  });

  // SqlScriptTest checks the CLI against the same file.
  it.each(singleStatements)('should not split %s', (statement) => {
    expect(statementsOf(`${statement};${statement}`)).toEqual([statement, statement]);
  });

  it.each(["SELECT 'a; b", 'SELECT $$a; b', '/* a; b'])('should send the unclosed %s whole', (rest) => {
    expect(statementsOf(`SELECT 1; ${rest}`)).toEqual(['SELECT 1', rest]);
  });

  it('should detect edits since the last run', () => {
    expect(stillContains('SELECT 1;\nSELECT 2', 'SELECT 2')).toBe(true);
    expect(stillContains('SELECT * FROM (SELECT 1)', 'SELECT 1')).toBe(true);
    expect(stillContains('SELECT 1 WHERE false', 'SELECT 1')).toBe(false);
    expect(stillContains('SELECT 1', 'SELECT 1; SELECT 2')).toBe(false);
  });
});

describe('schema tree', () => {
  const catalog: Catalog = {
    version: 1,
    namespaces: [
      {
        name: 'default',
        tables: [
          { name: 'flights', kind: 'TABLE', columns: [{ name: 'delay', type: 'BIGINT', key: false }] },
        ],
      },
      {
        name: 'raw',
        tables: [{ name: 'events', kind: 'VIEW', columns: [{ name: 'id', type: 'BIGINT', key: false }] }],
      },
    ],
  };
  const ids = (open: string[], search: string) =>
    visibleNodes(catalog, new Set(open), search).map((n) => n.id);

  it('should show tables, and the columns of expanded tables', () => {
    expect(ids([], '')).toEqual(['default', 'default.flights', 'raw', 'raw.events']);
    expect(ids(['default.flights', '-raw'], '')).toEqual([
      'default',
      'default.flights',
      'default.flights.delay',
      'raw',
    ]);
  });

  it('should find columns and show their parents', () => {
    expect(ids([], 'DEL')).toEqual(['default', 'default.flights', 'default.flights.delay']);
  });

  it('should insert correctly quoted names', () => {
    const inserts = visibleNodes(catalog, new Set(), '').map((n) => n.inserts);
    expect(inserts).toEqual(['"default"', 'flights', 'raw', 'raw.events']);
  });
});

describe('results', () => {
  it('should be exported losslessly, with formulas escaped', () => {
    expect(field('a "b", c', ',')).toBe('"a ""b"", c"');
    expect(field('=cmd()', ',')).toBe("'=cmd()");
    expect(field('x;=2*3', ',')).toBe('"x;=2*3"');
    expect(field(-5, ',')).toBe('-5');
    expect(['-2*3', '-0.50', '-', ''].map((cell) => field(cell, ','))).toEqual(["'-2*3", '-0.50', '-', '""']);
    const text = delimited([{ name: 'a', type: 'VARCHAR', nullable: true }], [[null], ['x\ny']], ',');
    expect(text).toBe('a\r\n\r\n"x\ny"\r\n');
  });

  it('should not be downloaded from the browser once truncated', () => {
    const result = (truncated: boolean, sessionOnly: boolean) =>
      ({ status: { stats: { truncated } }, rowCount: 100, sessionOnly }) as RunResult;
    expect(isWrittenInBrowser(result(false, false), 'CSV')).toBe(true);
    expect(isWrittenInBrowser(result(true, false), 'CSV')).toBe(false);
    expect(() => isWrittenInBrowser(result(true, true), 'CSV')).toThrow('raise the row limit');
  });

  it('should suggest a chart by the kinds of columns', () => {
    const c = (name: string, type: string) => ({ name, type, nullable: true });
    expect(suggestChart([c('d', 'DATE'), c('n', 'BIGINT')])).toEqual({ type: 'TimeSeries', x: 'd', y: 'n' });
    expect(suggestChart([c('o', 'VARCHAR'), c('n', 'BIGINT')])?.type).toBe('Bar');
    expect(suggestChart([c('a', 'DOUBLE'), c('b', 'DOUBLE')])?.type).toBe('Scatter');
    expect(suggestChart([c('a', 'VARCHAR')])).toBeNull();
  });
});

describe('history', () => {
  it('should list each statement of a user once', () => {
    const list = [
      status({ id: '3' }),
      status({ id: '2', sql: 'SELECT 2' }),
      status({ id: '1' }),
      status({ id: '0', origin: { kind: 'DASHBOARD' } }),
    ];
    expect(recentStatements(list, 5).map((q) => q.id)).toEqual(['3', '2']);
  });
});
