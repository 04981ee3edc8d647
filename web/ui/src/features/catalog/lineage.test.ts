import { expect, test } from 'vitest';
import type { Lineage } from '../../api/types.ts';
import { columnLineage, lineageGraph, tablesWithoutColumnLineage } from './lineage.ts';

const step = (source: string, target: string, distance: number, columns?: [string, string[]][]) => ({
  source,
  target,
  distance,
  columns: columns?.map(([column, from]) => ({ column, from })) ?? null,
});

const lineage: Lineage = {
  table: 's.b',
  from: [step('s.a', 's.b', 1, [['x', ['p', 'q']]]), step('s.z', 's.b', 1), step('s.y', 's.a', 2)],
  to: [step('s.b', 's.c', 1, [['m', ['x']]])],
  consumers: [{ kind: 'dashboard', slug: 's.c', title: 'Sales', tables: ['s.b', 's.c'] }],
  complete: true,
};

test('places upstream tables on the left and downstream tables on the right', () => {
  const { nodes, edges } = lineageGraph(lineage);
  const x = (name: string) => nodes.find((node) => node.name === name)?.x ?? Number.NaN;
  expect(x('s.y')).toBeLessThan(x('s.a'));
  expect(x('s.a')).toBe(x('s.z'));
  expect(x('s.a')).toBeLessThan(x('s.b'));
  expect(x('s.b')).toBeLessThan(x('s.c'));
  expect(x('s.c')).toBeLessThan(nodes.find((node) => node.consumer)?.x ?? Number.NaN);
  expect(edges).toHaveLength(6);
});

test('returns column lineage where it is known', () => {
  expect(columnLineage(lineage, ['w', 'x'])).toEqual([
    { column: 'x', from: ['s.a.p', 's.a.q'], to: ['s.c.m'] },
  ]);
  expect(tablesWithoutColumnLineage(lineage)).toEqual(['s.z']);
});
