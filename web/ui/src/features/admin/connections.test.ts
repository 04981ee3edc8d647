import { expect, it } from 'vitest';
import type { Connection } from '../../api/admin.ts';
import { changesDestination, formOf, requestOf, resourceOf } from './connections.ts';

const CRM: Connection = {
  name: 'crm_eu',
  editable: true,
  settings: { type: 'Trino', host: 'db.example', database: 'crm', properties: { sessionProperties: 'a=1' } },
};

it('should send no credentials unless they were entered', () => {
  const form = formOf(CRM);
  expect(requestOf(form)).toEqual({ settings: expect.objectContaining(CRM.settings) });
  expect(requestOf({ ...form, username: 'reader' })).toMatchObject({ username: 'reader', password: '' });
});

it('should need the credentials again for another host or without TLS', () => {
  const form = formOf(CRM);
  expect(changesDestination({ ...form, database: 'other' }, CRM)).toBe(false);
  expect(changesDestination({ ...form, host: 'other.example' }, CRM)).toBe(true);
  expect(changesDestination({ ...form, requireTls: false }, CRM)).toBe(true);
});

it('should export a reference to a secret in place of stored credentials', () => {
  expect(resourceOf(CRM)).toMatchObject({
    metadata: { name: 'crm-eu' },
    spec: { catalogName: 'crm_eu', secretRef: { name: 'crm-eu-credentials' } },
  });
});

it('should keep a JDBC connection intact, and send only the fields of the chosen type', () => {
  const settings = { type: 'Jdbc', jdbcUrl: 'jdbc:db2://db.example/erp', driverClass: 'com.example.Driver' };
  const erp: Connection = { name: 'erp', editable: true, settings };
  const form = { ...formOf(erp), host: 'typed.example' };
  expect(requestOf(form).settings).toMatchObject(settings);
  expect(requestOf(form).settings).not.toHaveProperty('host');
  expect(requestOf({ ...form, type: 'MySQL' }).settings).not.toHaveProperty('jdbcUrl');
  expect(changesDestination(form, erp)).toBe(false);
  expect(changesDestination({ ...form, jdbcUrl: 'jdbc:db2://other.example/erp' }, erp)).toBe(true);
});
