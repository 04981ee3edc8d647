import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { browserForTests, completion, screenshot, url } from './browser.mjs';

const at = (sql) => `/sql/new?sql=${encodeURIComponent(sql)}`;
const editor = (page) => page.locator('.cm-content');
const run = async (page) => {
  await editor(page).click();
  await page.keyboard.press('Control+Enter');
};

describe('console', () => {
  const open = browserForTests();

  test('runs a statement and shows rows, profile and a chart', async () => {
    const page = await open(
      at('SELECT origin, count(*) AS flights, NULL AS nothing FROM flights GROUP BY 1 ORDER BY 2 DESC'),
    );
    await page
      .getByTestId('validity')
      .getByText(/Valid SELECT, 3 columns/)
      .waitFor();
    await run(page);
    await page.locator('.ag-cell', { hasText: '166,341' }).first().waitFor();
    assert.equal(await page.locator('.ag-cell.null').first().innerText(), 'null');
    assert.match(await page.getByTestId('facts').innerText(), /rows/);
    await page.getByRole('complementary', { name: 'Query profile' }).waitFor();
    await screenshot(page, 'console-light');
    await page.getByRole('tab', { name: 'Chart' }).click();
    await page.locator('.quick-canvas .chart[data-drawn="true"]').waitFor();
    await screenshot(page, 'console-chart-light');
    assert.deepEqual(page.problems, []);
  });

  test('scrolls through 100,000 rows', async () => {
    const page = await open(at('SELECT id, date, delay, origin FROM flights ORDER BY id LIMIT 100000'));
    await run(page);
    const grid = page.getByTestId('grid');
    await grid.locator('.ag-cell').first().waitFor();
    assert.equal(await grid.getAttribute('data-rows'), '100000');
    const body = grid.locator('.ag-grid-viewport');
    for (const share of [0.5, 0.25, 1]) {
      await body.evaluate((element, to) => element.scrollTo(0, element.scrollHeight * to), share);
      const last = share === 1 ? '100000' : '';
      await grid.locator('.ag-cell[col-id="0"]', { hasText: last }).last().waitFor();
    }
    await grid.locator('.ag-cell[col-id="0"]', { hasText: /^100000$/ }).waitFor();
    await screenshot(page, 'console-100000-light');
  });

  test('underlines an error at its position, before and after running', async () => {
    const page = await open(at('SELECT origin,\n       delayy\nFROM flights'));
    await page.locator('.cm-lintRange-error').waitFor();
    assert.equal(await page.locator('.cm-lintRange-error').innerText(), 'delayy');
    await run(page);
    const alert = page.getByRole('alert');
    await alert.getByText(/line 2, column 8/).waitFor();
    await alert.getByText('COLUMN_NOT_FOUND').waitFor();
    await screenshot(page, 'console-error-light');
    await editor(page).click();
    await page.keyboard.press('Control+a');
    await page.keyboard.type('SELECT 1 AS one');
    await page.locator('.cm-lintRange-error').waitFor({ state: 'detached' });
  });

  test('inserts a newline on Enter, and runs a script or the selection', async () => {
    const page = await open(at(''));
    await editor(page).click();
    await page.keyboard.type('SELECT 1 AS c');
    await page.keyboard.press('Enter');
    await page.keyboard.type('UNION SELECT 2;');
    await page.keyboard.press('Enter');
    await page.keyboard.type('SELECT 42 AS answer');
    assert.equal(await editor(page).innerText(), 'SELECT 1 AS c\nUNION SELECT 2;\nSELECT 42 AS answer');
    await page.keyboard.press('Control+Enter');
    await page.locator('.ag-cell', { hasText: '42' }).first().waitFor();
    await page.getByText('statement 2 of 2').waitFor();
    await page.keyboard.press('Control+Home');
    await page.keyboard.press('Shift+ArrowDown');
    await page.keyboard.press('Shift+End');
    await page.getByRole('button', { name: /^Run selection/ }).click();
    await page.getByTestId('grid').and(page.locator('[data-rows="2"]')).waitFor();
  });

  test('holds a transaction in one tab until it is committed or the tab is closed', async () => {
    const page = await open(at(''));
    const bar = page.getByTestId('transaction');
    const execute = async (sql) => {
      await editor(page).click();
      await page.keyboard.press('Control+a');
      await page.keyboard.insertText(sql);
      await page.keyboard.press('Control+Enter');
    };
    const cell = (text) => page.locator('.ag-cell', { hasText: text }).first().waitFor();
    const count = "SELECT count(*) || ' in till' FROM till";

    await execute(`BEGIN; CREATE OR REPLACE TABLE till AS SELECT 1 AS id; ${count}`);
    await cell('1 in till');
    await bar.getByText('Transaction open').waitFor();
    assert.ok(await page.getByRole('button', { name: 'Run in the background' }).isDisabled());
    await screenshot(page, 'console-transaction-light');
    await bar.getByRole('button', { name: 'Commit' }).click();
    await page.getByText('Committed.').waitFor();
    await bar.waitFor({ state: 'detached' });

    await execute(`BEGIN; INSERT INTO till VALUES (2); ${count}`);
    await cell('2 in till');
    await page.locator('.query-tabs .on .close').click();
    await screenshot(page, 'console-transaction-close-light');
    await page.getByRole('button', { name: 'Roll back and close' }).click();
    await page.getByRole('button', { name: 'New query (t)' }).click();
    await execute(count);
    await cell('1 in till');
    await execute('DROP TABLE till');
    await page.locator('.ag-cell', { hasText: '1 in till' }).waitFor({ state: 'detached' });
    await page.getByText('edited since run').waitFor({ state: 'detached' });
    assert.deepEqual(page.problems, []);
  });

  test('cancels a long query', async () => {
    const page = await open(at('SELECT count(*) FROM flights a, flights b WHERE a.delay + b.delay > 12'));
    await run(page);
    await page.getByTestId('progress').waitFor();
    await screenshot(page, 'console-running-light');
    await editor(page).click();
    await page.keyboard.press('Control+.');
    await page.getByText('The query was cancelled.').waitFor();
    await page.getByRole('button', { name: /^Run Ctrl/ }).waitFor();
  });

  test('completes a table when the editor runs out of time for parsing', async () => {
    const page = await open(at(''));
    await page.locator('[data-node="default.flights"]').waitFor();
    await editor(page).click();
    // CodeMirror parses for at most 20 ms after a keystroke, which a busy machine can exceed.
    await page.evaluate(() => {
      let now = Date.now();
      Date.now = () => (now += 25);
    });
    await page.keyboard.insertText('SELECT origin, destination FROM fligh');
    await completion(page, 'flights').waitFor();
  });

  test('saves a query, and adds a chart of its result to a dashboard in two clicks', async () => {
    const page = await open(at('SELECT origin, count(*) AS flights FROM flights GROUP BY 1 LIMIT 5'));
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    const form = page.getByRole('dialog', { name: 'Save the query' });
    await form.getByLabel('Name').fill('Busy airports');
    await form.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: 'Saved', exact: true }).waitFor();
    const saved = await (await page.request.get(`${url}/api/v1/saved-queries`)).json();
    const { id } = saved.find((query) => query.title === 'Busy airports');

    const other = await open(`/sql/saved/${id}`);
    await editor(other).getByText('LIMIT').waitFor();
    assert.match(await other.locator('.query-tabs .on').innerText(), /Busy airports/);
    await run(other);
    await other.locator('.ag-cell').first().waitFor();
    await other.getByRole('button', { name: 'Add to dashboard' }).click();
    await other.getByRole('button', { name: 'New dashboard' }).click();
    await other.getByRole('link', { name: 'Open the dashboard' }).click();
    await other.locator('.chart[data-drawn="true"]').waitFor();
    await screenshot(other, 'dashboard-from-console-light');
    assert.deepEqual(other.problems, []);

    const headers = { 'X-Weir-Request': '1' };
    const slug = new URL(other.url()).pathname.split('/').at(-1);
    await page.request.delete(`${url}/api/v1/dashboards/${slug}`, { headers });
    await page.request.delete(`${url}/api/v1/saved-queries/${id}`, { headers });
  });

  test('retains tabs and their text across a reload', async () => {
    const page = await open(at('SELECT 42 AS answer'));
    await page.waitForURL(/\/sql\/(?!new)/);
    await page.reload();
    await editor(page).getByText('answer').waitFor();
    await run(page);
    await page.locator('.ag-cell', { hasText: '42' }).first().waitFor();
    await page.keyboard.type(' ');
    await page.keyboard.type('-- more');
    await page.getByText('edited since run').waitFor();
    await page.getByRole('button', { name: 'History', exact: true }).click();
    await page.getByRole('dialog').getByText('SELECT 42 AS answer').first().waitFor();
  });

  test('lists the warnings of an export beside its download', async () => {
    const page = await open(null);
    const alias = `rounded_${Date.now()}`;
    const data = { sql: `SELECT pg_op_multiply(0.1234567891, 0.1234567891) AS ${alias}`, format: 'CSV' };
    const headers = { 'X-Weir-Request': '1' };
    assert.ok((await page.request.post(`${url}/api/v1/exports`, { data, headers })).ok());
    await page.goto(`${url}/activity/jobs`);
    const job = page.getByRole('row').filter({ hasText: alias });
    await job.getByText('A product was rounded').waitFor();
    await job.getByRole('link', { name: /^Download/ }).waitFor();
    await screenshot(page, 'jobs-warning-light');
    assert.deepEqual(page.problems, []);
  });

  test('explains a statement', async () => {
    const page = await open(at('SELECT count(*) FROM flights WHERE delay > 100'));
    await page.getByRole('button', { name: 'Explain', exact: true }).click();
    await page.locator('.plan, .ag-cell').first().waitFor();
    await screenshot(page, 'console-explain-light');
  });
});
