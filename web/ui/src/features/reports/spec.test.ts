import { describe, expect, test } from 'vitest';
import type { ReportSpec } from '../../api/reports.ts';
import { addToMail, rebase, removeFromMail, withContent } from './spec.ts';

const spec: ReportSpec = {
  warehouseRef: { name: 'local' },
  title: 'Late',
  format: 'Csv',
  content: { dashboardRef: { name: 'on-time' }, chart: 'late' },
  condition: { chart: 'late', column: 'share', operator: 'Above', threshold: 0.3 },
  recipients: [{ bucket: { prefix: 'reports/late' } }, { mail: { to: ['a@example.com'], subject: 'Look' } }],
};

describe('editing a report', () => {
  test('retains the subject, and removes a mail entry with its last recipient', () => {
    const both = addToMail(spec.recipients, 'users', 'ada');
    const user = removeFromMail(both, 'to', 'a@example.com');
    expect(user[1]).toEqual({ mail: { users: ['ada'], subject: 'Look' } });
    expect(removeFromMail(user, 'users', 'ada')).toEqual([spec.recipients[0]]);
  });

  test('starts another mail entry when one is full', () => {
    const full = [{ mail: { users: Array.from({ length: 100 }, (_, i) => `user${i}`) } }];
    expect(addToMail(full, 'users', 'user7')).toBe(full);
    expect(addToMail(full, 'users', 'ada')[1]).toEqual({ mail: { users: ['ada'] } });
  });

  test('never turns an alert into an unconditional report', () => {
    const whole = withContent(spec, { dashboardRef: { name: 'on-time' } });
    expect([whole.format, whole.condition]).toEqual(['Excel', spec.condition]);
    expect(withContent(spec, { notebookRef: { name: 'on-time' } }).condition).toMatchObject({ chart: '' });
    expect(withContent(spec, { sql: '' }).condition).toEqual({ sql: '', operator: 'Above', threshold: 0.3 });
  });

  test('applies only its own changes to a newer version', () => {
    const mine = { ...spec, title: 'Mine', condition: undefined };
    expect(rebase(spec, mine, { ...spec, suspend: true })).toEqual({ ...mine, suspend: true });
  });
});
