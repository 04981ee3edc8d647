import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import type { CellRun } from '../../api/types.ts';
import { followCells } from './cellKeys.ts';
import { followRenames, resultOf, showResults } from './results.ts';

const run = { name: 'query', sql: 'SELECT 7', status: { id: 'q1' }, rows: [[7]] } as unknown as CellRun;

it('keeps a result with its cell through a rename, a removal and an undo', () => {
  const client = new QueryClient();
  const cells = (ids: Record<string, string>) => followCells(client, 'book', new Map(Object.entries(ids)));
  const rows = (name: string) => resultOf(client, 'book', name)?.rows;
  showResults(client, 'book', [run]);
  cells({ query: 'a' });
  cells({ seven: 'a' });
  cells({ seven: 'a', query: 'b' });
  showResults(client, 'book', [run]);
  expect([rows('seven'), rows('query')]).toEqual([[[7]], undefined]);
  cells({ query: 'b' });
  cells({ query: 'b', seven: 'c' });
  expect(rows('seven')).toBeUndefined();
  cells({ query: 'b', seven: 'a' });
  expect(rows('seven')).toEqual([[7]]);
});

it('gives a stored result to the cell that was renamed since', () => {
  const renamed = { name: 'seven', type: 'Query' as const, sql: 'SELECT 7' };
  const added = { name: 'query', type: 'Query' as const, sql: 'SELECT 8' };
  expect(followRenames([run], [renamed, added])).toMatchObject([{ name: 'seven' }]);
});
