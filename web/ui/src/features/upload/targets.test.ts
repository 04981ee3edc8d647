import { expect, test } from 'vitest';
import type { Catalog } from '../../api/types.ts';
import { defaultTarget } from './targets.ts';

test('appends each of several files only to the table of its name', () => {
  const tables = ['east', 'west'].map((name) => ({ name, columns: [{ name: 'id' }] }));
  const catalog = { namespaces: [{ name: 'default', tables }] } as unknown as Catalog;
  const targets = { namespaces: [], tables: ['default.east', 'default.west'] };
  const targetOf = (proposed: string) =>
    defaultTarget(catalog, targets, { namespace: undefined, table: undefined, proposed, queue: 'files' });

  expect(targetOf('west')).toMatchObject({ name: 'west', columns: ['id'] });
  expect(targetOf('north').columns).toBeNull();
});
