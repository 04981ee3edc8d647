import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, token, url } from './browser.mjs';

async function api(method, path, body) {
  const response = await fetch(`${url}/api/v1${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  assert.ok(response.ok, await response.text());
}

const DAY = { name: 'flight-day', type: 'DateRange', targets: [{ table: 'flights', column: 'date' }] };
const put = (name, spec) =>
  api('PUT', `/dashboards/${name}`, {
    apiVersion: 'weir.dev/v1alpha1',
    kind: 'Dashboard',
    metadata: { name },
    spec: { warehouseRef: { name: 'local' }, filters: [DAY], ...spec },
  });

describe('calendar and links', () => {
  const open = browserForTests();
  before(async () => {
    await put('linked-days', { title: 'Days', charts: [{ name: 'note', type: 'Text', text: 'Target' }] });
    await put('fiscal-flights', {
      title: 'Fiscal flights',
      calendar: { fiscalYearStartMonth: 4 },
      charts: [
        {
          name: 'months',
          title: 'Monthly flights',
          type: 'Table',
          links: [{ dashboard: 'linked-days' }],
          structuredQuery: {
            table: 'flights',
            dimensions: [{ field: 'date', grain: 'Month' }],
            measures: [{ aggregate: 'Count' }],
            filters: [{ field: 'origin', operator: 'In', values: ['ORD'] }],
          },
        },
      ],
    });
  });
  after(async () => {
    for (const name of ['fiscal-flights', 'linked-days']) await api('DELETE', `/dashboards/${name}`);
  });

  test('a typed date, the grain and a mark reach a linked dashboard', async () => {
    const page = await open('/d/fiscal-flights', { locale: 'en-US' });
    await page.getByText('Dates in UTC · fiscal year from April').waitFor();
    await page.getByRole('button', { name: 'Origin is ORD' }).waitFor();

    await page.getByRole('button', { name: /^Flight day/ }).click();
    const start = page.getByLabel('Flight day: start date');
    await start.fill('13/4/2001');
    await start.press('Enter');
    await page.getByText('This date does not exist. Enter month, day, year').waitFor();
    await start.fill('3/4/2001');
    await page.getByText('Sunday, March 4, 2001').waitFor();
    await checkAccessibility(page, 'the date filter');
    await start.press('Enter');
    await page.waitForURL(/f\.flight-day=2001-03-04\.\./);
    await page.keyboard.press('Escape');

    await page.getByLabel('Group dates by').selectOption('Quarter');
    await page.waitForURL(/grain=quarter/);
    await page.getByRole('heading', { name: 'Quarterly flights' }).waitFor();
    await page.getByRole('cell', { name: 'Q4 FY2001' }).click();
    await page.getByRole('menuitem', { name: 'Open Days' }).click();
    await page.waitForURL(/\/d\/linked-days\?f\.flight-day=2001-03-04\.\.2001-03-31$/);
    assert.deepEqual(page.problems, []);
  });
});
