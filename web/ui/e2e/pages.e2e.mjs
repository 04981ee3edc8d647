import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { browserForTests, screenshot, url } from './browser.mjs';

describe('catalog', () => {
  const open = browserForTests();

  test('shows a table: columns, snapshots, files, sample, readers, and a query at a snapshot', async () => {
    const page = await open('/catalog');
    await page
      .getByRole('navigation', { name: 'Tables' })
      .locator('[href="/catalog/default/flights"]')
      .click();
    await page.getByRole('heading', { name: 'At a glance' }).waitFor();
    await page.getByText('3,000,000').first().waitFor();
    await page.getByRole('region', { name: 'Columns' }).getByLabel('primary key').waitFor();
    await page
      .getByRole('region', { name: 'Used by' })
      .getByRole('link', { name: 'On-time performance' })
      .waitFor();
    await screenshot(page, 'catalog-light');
    await page.getByRole('tab', { name: /Snapshots/ }).click();
    await page.getByRole('row').getByText('current').waitFor();
    await screenshot(page, 'catalog-snapshots-light');
    await page.getByRole('tab', { name: /Files/ }).click();
    await page
      .getByRole('cell', { name: /\.parquet/ })
      .first()
      .waitFor();
    await screenshot(page, 'catalog-files-light');
    await page.getByRole('tab', { name: 'Sample' }).click();
    await page.getByRole('row').nth(100).waitFor();
    assert.equal(await page.getByRole('row').count(), 101);
    assert.deepEqual(page.problems, []);

    await page.getByRole('tab', { name: /Snapshots/ }).click();
    await page
      .getByRole('row')
      .filter({ hasText: 'current' })
      .getByRole('link', { name: 'Query as of' })
      .click();
    await page.waitForURL(/\/sql\/(?!new)/);
    await page.locator('.cm-content').click();
    await page.keyboard.press('Control+Enter');
    await page.locator('.ag-cell').first().waitFor();
  });

  test('reports a missing table', async () => {
    const page = await open('/catalog/default/fligths');
    await page.getByRole('alert').getByText('TABLE_NOT_FOUND').waitFor();
  });
});

describe('notebook', () => {
  const open = browserForTests();

  test('is displayed, and its queries run on demand', async () => {
    const page = await open('/n');
    await page.getByRole('link', { name: 'Why are evenings late?' }).click();
    await page.getByRole('heading', { name: 'Why are evenings late?', level: 2 }).waitFor();
    assert.equal(await page.locator('.k', { hasText: 'SELECT' }).first().innerText(), 'SELECT');
    await page.getByRole('button', { name: 'Run by-hour', exact: true }).click();
    await page.getByRole('cell', { name: '6', exact: true }).first().waitFor();
    await page.locator('.cell-chart .chart[data-drawn="true"]').first().waitFor();
    await screenshot(page, 'notebook-light');
    assert.deepEqual(page.problems, []);
  });
});

describe('activity', () => {
  const open = browserForTests();

  test('lists queries with their profiles', async () => {
    const page = await open('/d/on-time');
    await page.locator('.chart-card[data-cache]').first().waitFor();
    await page.goto(`${url}/activity`);
    await page.waitForURL(`${url}/activity/queries`);
    // The queries of other tests can fill the first page.
    await page.goto(`${url}/activity/queries?origin=DASHBOARD&name=default/on-time`);
    await page
      .getByRole('cell', { name: /on-time/ })
      .first()
      .waitFor();
    await page.keyboard.press('j');
    await page.getByRole('complementary', { name: 'Query profile' }).waitFor();
    await screenshot(page, 'activity-light');
    await page.getByLabel('Search queries').fill('nothing matches this');
    await page.getByText('No matching queries.').waitFor();
  });
});
