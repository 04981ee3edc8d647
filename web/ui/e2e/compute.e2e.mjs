import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, screenshot, settled, url } from './browser.mjs';
import { findQueriesOf, runSql } from './team/usage.mjs';

const ENDLESS = 'SELECT count(*) FROM range(1000000000000000) WHERE hash(range) = 1';

/** Sends a request as the user of the page. */
async function send(page, method, path, data) {
  const response = await page.request.fetch(`${url}/api/v1${path}`, {
    method,
    data,
    headers: { 'X-Weir-Request': '1' },
  });
  assert.ok(response.ok(), await response.text());
  return response.status() === 204 ? undefined : response.json().catch(() => undefined);
}

const putDashboard = (page, name, sql, more = {}) =>
  send(page, 'PUT', `/dashboards/${name}`, {
    apiVersion: 'weir.dev/v1alpha1',
    kind: 'Dashboard',
    metadata: { name },
    spec: {
      title: `Spending ${name}`,
      warehouseRef: { name: 'local' },
      charts: [{ name: 'sum', type: 'Table', sql }],
      ...more,
    },
  });

describe('compute and cost', () => {
  const open = browserForTests();

  test('shows the bill, and sets and removes a budget', async () => {
    const role = `budgeted_${Date.now()}`;
    const page = await open('/');
    await runSql(page, `CREATE ROLE ${role}`);
    await runSql(page, 'SELECT max(random()) FROM range(1000)');
    await page.goto(`${url}/usage`);
    const bill = page.getByRole('region', { name: 'Bill' });
    await bill.getByRole('cell', { name: '(no team)' }).waitFor();
    await bill.getByLabel('Totals per').selectOption('workload');
    await bill.getByRole('cell', { name: 'Query' }).waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), bill.getByRole('link').click()]);
    assert.match(readFileSync(await download.path(), 'utf8'), /^workload,operations,.*"QUERY",[1-9]/s);

    await page.getByRole('button', { name: 'Add a budget' }).click();
    const dialog = page.getByRole('dialog', { name: 'Monthly budget' });
    await dialog.getByRole('combobox', { name: 'Role' }).selectOption(role);
    await dialog.getByRole('spinbutton', { name: 'Limit' }).fill('0');
    await dialog.getByRole('combobox', { name: 'When it is exhausted' }).selectOption('refuse');
    await checkAccessibility(page, 'usage-budget');
    await dialog.getByRole('button', { name: 'Save' }).click();
    const warning = page.getByText(`Budget of the role ${role}: exhausted.`);
    await warning.waitFor();
    assert.equal((await send(page, 'GET', `/budgets/${role}`)).refuses, true);

    await page.getByRole('button', { name: `Edit the budget of ${role}` }).click();
    await screenshot(page, 'usage-budgets');
    await dialog.getByRole('button', { name: 'Remove budget' }).click();
    await warning.waitFor({ state: 'detached' });
    await runSql(page, `DROP ROLE ${role}`);
    assert.deepEqual(page.problems, []);
  });

  test("finds a user's queries, prices them, and shows that user only their own", async () => {
    const user = `spender_${Date.now()}`;
    const slug = user.replace('_', '-');
    const page = await open('/');
    await runSql(page, `CREATE USER ${user}`);
    await runSql(page, `CREATE ROLE ${user}`);
    const { token } = await send(page, 'POST', '/tokens', { user });
    const theirs = await open(null, { signedIn: false });
    await send(theirs, 'POST', '/session', { token });
    try {
      await putDashboard(page, slug, `SELECT sum(hash(range)) AS ${user} FROM range(3000000)`);
      // One more than a page, all but the first from the result cache.
      for (let i = 0; i < 101; i++) await send(theirs, 'POST', `/dashboards/${slug}/charts/sum/data`, {});
      await assert.rejects(runSql(theirs, 'SELECT no_such_column'));

      const found = await findQueriesOf(page, user);
      assert.deepEqual([found.queries, found.failed, found.cacheHits], [102, 1, 100]);
      const rows = page.getByRole('region', { name: 'Queries' }).locator('tbody tr');
      await page.getByRole('button', { name: 'Next' }).click();
      await page.getByText('101–102').waitFor();
      await settled(page);
      assert.equal(await rows.count(), 2);
      await page.getByLabel('State').selectOption('Failed');
      await page.getByText('SELECT no_such_column').waitFor();
      await page.reload();
      await page.getByText('SELECT no_such_column').click();
      assert.equal(await rows.count(), 1);
      await page.getByRole('complementary', { name: 'Query profile' }).getByRole('alert').waitFor();
      await checkAccessibility(page, 'activity-filtered');

      await page.goto(`${url}/usage?user=${user}`);
      await page.getByRole('button', { name: 'Set a price' }).click();
      await page.getByRole('spinbutton', { name: 'Price' }).fill('360000');
      await page.getByLabel('Currency').selectOption('EUR');
      await checkAccessibility(page, 'usage-price');
      await page.getByRole('button', { name: 'Save' }).press('Enter');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.getByRole('tab', { name: 'Dashboard' }).click();
      const row = page.getByRole('row').filter({ hasText: `Spending ${slug}` });
      const cost = Number((await row.getByRole('cell').last().innerText()).replace(/[€,]/g, ''));
      assert.ok(Math.abs(cost - found.cpuSeconds * 100) < 0.006, `${cost} for ${found.cpuSeconds} s`);
      await page.locator('.usage-chart .chart[data-drawn="true"]').waitFor();
      await checkAccessibility(page, 'usage');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('link', { name: 'Download CSV' }).click(),
      ]);
      assert.match(
        readFileSync(await download.path(), 'utf8'),
        new RegExp(`"default/${slug}","Spending ${slug}",101,0,100,`),
      );

      const { status } = (await send(page, 'GET', `/dashboards/${slug}`)).resource;
      assert.equal(status.cost.queries, 101);
      assert.deepEqual([status.cost.cpuSeconds, status.cost.currency], [found.cpuSeconds, 'EUR']);
      assert.equal((await send(theirs, 'GET', `/dashboards/${slug}`)).resource.status.cost, undefined);
      await theirs.goto(`${url}/usage`);
      await theirs.getByText('Your own usage').waitFor();
      assert.deepEqual(await theirs.getByRole('tabpanel').locator('tbody td:first-child').allInnerTexts(), [
        user,
      ]);
      assert.equal((await send(theirs, 'GET', '/activity?user=admin')).totals.queries, 0);
      assert.deepEqual((await send(theirs, 'GET', '/compute')).clusters[0].nodes, []);

      // The lineage of a table names a private dashboard only to users who may view it.
      await runSql(page, `GRANT ROLE ${user} TO USER ${user}`);
      await runSql(page, `GRANT SELECT ON flights TO ROLE ${user}`);
      await putDashboard(page, slug, 'SELECT count(*) AS n FROM flights', { visibility: 'Private' });
      const lists = async (viewer) =>
        (await send(viewer, 'GET', '/catalog/default/flights/lineage')).consumers.some(
          (each) => each.slug === slug,
        );
      assert.deepEqual([await lists(page), await lists(theirs)], [true, false]);
      assert.deepEqual([...page.problems, ...theirs.problems], []);
    } finally {
      await send(page, 'DELETE', '/usage/price');
      await page.request.delete(`${url}/api/v1/dashboards/${slug}`, { headers: { 'X-Weir-Request': '1' } });
      await runSql(page, `DROP USER ${user}`);
      await runSql(page, `DROP ROLE ${user}`);
    }
  });

  test('shows health and nodes, cancels a running query, and profiles one from Trino', async () => {
    const page = await open('/compute');
    await page
      .getByRole('region', { name: 'Health' })
      .getByRole('row', { name: /metadata DB Ready/ })
      .waitFor();
    await checkAccessibility(page, 'compute');
    await page.getByRole('region', { name: 'Clusters' }).getByRole('link').first().click();
    await page
      .getByRole('region', { name: 'Nodes' })
      .getByRole('row', { name: /local Ready/ })
      .waitFor();
    const { id } = await send(page, 'POST', '/queries', { sql: ENDLESS });
    try {
      const cancel = page.getByRole('button', { name: `Cancel query ${id}` });
      await cancel.waitFor();
      await screenshot(page, 'compute-running');
      await cancel.press('Enter');
      await cancel.waitFor({ state: 'detached' });
      assert.equal((await send(page, 'GET', `/queries/${id}`)).state, 'CANCELLED');
    } finally {
      await send(page, 'DELETE', `/queries/${id}`);
    }
    await checkAccessibility(page, 'compute-cluster');

    // The standard suite has no Trino, so its statistics are added to a real response.
    const stage = {
      nodes: 3,
      splits: 96,
      rowsRead: 59_986_052,
      bytesRead: 1_830_000_000,
      cpuMicros: 41_200_000,
    };
    await page.route('**/api/v1/activity?*', async (route) => {
      const json = await (await route.fetch()).json();
      const { status } = json.queries[0];
      Object.assign(status, { state: 'SUCCEEDED', error: null });
      Object.assign(status.stats, {
        filesTotal: 24,
        filesRead: 18,
        filesStreamed: 12,
        stages: [0, 1, 2].map((n) => ({ ...stage, id: n })),
      });
      await route.fulfill({ json });
    });
    await page.goto(`${url}/activity/queries/${id}?q=${id}`);
    await page
      .getByRole('table', { name: 'Stages' })
      .getByRole('row', { name: '2 3 59,986,052 1.8 GB 41.2 s' })
      .waitFor();
    await page.getByText('12 files were streamed').waitFor();
    await screenshot(page, 'activity-trino');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    assert.deepEqual(page.problems, []);
  });

  test('profiles columns, and shows a dashboard in the lineage graph', async () => {
    const table = `profiled_${Date.now()}`;
    const page = await open(null);
    await runSql(
      page,
      `CREATE TABLE ${table} AS SELECT round(sqrt(range), 1) AS score, CASE WHEN range % 4 > 0 THEN '<b>' || floor(sqrt(range % 9))::INTEGER END AS tag, DATE '2026-01-01' + (range % 200)::INTEGER AS day FROM range(2000)`,
    );
    try {
      const values = await runSql(
        page,
        `SELECT tag, count(*) AS n FROM ${table} WHERE tag NOTNULL GROUP BY 1 ORDER BY 2 DESC`,
      );
      await page.goto(`${url}/catalog/default/${table}/profile`);
      await page.getByRole('list', { name: 'Histogram of day' }).waitFor();
      const tag = page.getByRole('region', { name: 'Profile of tag' });
      await tag.getByRole('listitem').first().waitFor();
      assert.deepEqual(
        (await tag.getByRole('listitem').allInnerTexts()).map((text) => text.split('\n').slice(0, 2)),
        values.map((row) => [row.tag, String(row.n)]),
      );
      assert.deepEqual(await tag.getByRole('definition').allInnerTexts(), [
        '2,000',
        '500 (25.0%)',
        '3',
        '<b>0',
        '<b>2',
      ]);
      await checkAccessibility(page, 'catalog-profile');
    } finally {
      await runSql(page, `DROP TABLE ${table}`);
    }

    await page.goto(`${url}/catalog/default/flights/lineage`);
    const graph = page.getByRole('region', { name: 'Lineage graph' });
    const dashboard = graph.getByRole('link', { name: 'On-time performance (dashboard)' }).first();
    await dashboard.waitFor();
    await checkAccessibility(page, 'catalog-lineage');
    assert.match(await dashboard.getAttribute('href'), /^\/d\/on-time/);
    assert.deepEqual(page.problems, []);
  });
});
