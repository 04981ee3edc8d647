import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, completion, eventually, token, url } from './browser.mjs';

async function api(method, path, body) {
  const response = await fetch(`${url}/api/v1${path}`, {
    method,
    headers: {
      Authorization: `Bearer ${token}`,
      'Content-Type': 'application/json',
      Accept: 'application/json',
    },
    body: body && JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${text}`);
  return text && JSON.parse(text);
}

async function sql(statement) {
  const { id } = await api('POST', '/queries', { sql: statement });
  const status = await eventually(
    () => api('GET', `/queries/${id}?wait=10`),
    ({ state }) => ['SUCCEEDED', 'FAILED'].includes(state),
  );
  assert.equal(status.state, 'SUCCEEDED', status.error?.message);
  return (await api('GET', `/queries/${id}/rows`)).rows;
}

const count = async (where) => (await sql(`SELECT count(*) FROM explore_orders WHERE ${where}`))[0][0];
const grouped = (number) => number.toLocaleString('en-GB');

const put = (kind, name, spec) =>
  api('PUT', `/${kind.toLowerCase()}s/${name}`, {
    apiVersion: 'weir.dev/v1alpha1',
    kind,
    metadata: { name },
    spec: { warehouseRef: { name: 'local' }, ...spec },
  });

const COUNT = [{ aggregate: 'Count' }];
const number = (name, source) => ({ name, type: 'BigNumber', encoding: { value: 'count' }, ...source });
const bars = (name, x, source) => ({ name, type: 'Bar', encoding: { x, y: ['count'] }, ...source });
const CHARTS = [
  number('orders', { sql: 'SELECT count(*) AS count FROM explore_orders' }),
  number('modeled', { structuredQuery: { model: 'explore-orders', measures: COUNT } }),
  number('unrelated', { sql: 'SELECT count(*) AS count FROM flights' }),
  bars('cities', 'city', {
    structuredQuery: { model: 'explore-orders', dimensions: [{ field: 'city' }], measures: COUNT },
  }),
  bars('months', 'month', {
    sql: "SELECT date_trunc('month', day) AS month, count(*) AS count FROM explore_orders WHERE amount > 10 GROUP BY 1 ORDER BY 1",
  }),
  bars('computed', 'city', {
    sql: 'SELECT upper(city) AS city, count(*) AS count FROM explore_orders GROUP BY 1 ORDER BY 1',
  }),
];
const LAYOUT = CHARTS.map(({ name }, i) => ({
  chart: name,
  x: (i % 3) * 4,
  y: i < 3 ? 0 : 5,
  w: 4,
  h: i < 3 ? 5 : 17,
}));
const CITY = {
  name: 'city',
  title: 'City',
  type: 'Values',
  targets: [{ table: 'explore_orders', column: 'city' }],
};

const card = (page, name) => page.locator(`[data-chart="${name}"]`);
const shows = (page, name, value) =>
  card(page, name).locator('.big-number b').getByText(grouped(value), { exact: true }).waitFor();
const item = (page, name) => page.getByRole('menuitem', { name });

/** Opens the menu of a chart's first mark with the keyboard. */
async function openFirstMark(page, scope) {
  await scope.locator('.chart[data-drawn="true"]').focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await page.getByRole('menu').waitFor();
}

async function downloaded(page, start) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  return readFileSync(await file.path(), 'utf8')
    .trim()
    .split(/\r?\n/);
}

describe('exploring', () => {
  const open = browserForTests();

  before(async () => {
    await sql(`CREATE OR REPLACE TABLE explore_orders AS
      SELECT i AS id, ['O''Hare, IL', 'Reno', 'Waco', NULL][1 + i % 7 % 4] AS city,
        DATE '2024-01-01' + CAST(i % 90 AS INTEGER) AS day, i % 50 AS amount
      FROM range(3000) t(i)`);
    await put('Model', 'explore-orders', {
      title: 'Explored orders',
      table: 'explore_orders',
      columns: [{ name: 'size', expression: "CASE WHEN amount >= 40 THEN 'large' ELSE 'small' END" }],
    });
    await put('Dashboard', 'explore-marks', { title: 'Marks', charts: CHARTS, layout: LAYOUT });
    await put('Dashboard', 'explore-filters', {
      title: 'Filters',
      charts: CHARTS,
      layout: LAYOUT,
      filters: [CITY],
    });
  });

  after(async () => {
    for (const path of ['dashboards/explore-marks', 'dashboards/explore-filters', 'models/explore-orders'])
      await api('DELETE', `/${path}`);
    await sql('DROP TABLE explore_orders');
  });

  test('a mark filters the other charts, and leads to its rows, a breakdown and the builder', async () => {
    const page = await open('/d/explore-marks');
    await allRendered(page);
    const inCity = "city = 'O''Hare, IL'";
    await openFirstMark(page, card(page, 'cities'));
    await checkAccessibility(page, 'explore-menu');
    await page.keyboard.press('Enter');
    await shows(page, 'orders', await count(inCity));
    await page.reload();
    await shows(page, 'modeled', await count(inCity));
    await card(page, 'unrelated').getByRole('button', { name: "Ignores city O'Hare, IL" }).waitFor();
    await allRendered(page);
    assert.match(await card(page, 'cities').locator('.chart').getAttribute('aria-label'), /\b4 /);
    await checkAccessibility(page, 'explore-filtered');
    await card(page, 'orders').hover();
    await page.getByRole('button', { name: 'Menu of orders' }).click();
    const csv = await downloaded(page, () => item(page, 'Download CSV').click());
    assert.equal(Number(csv[1]), await count(inCity));

    // The mark of hand-written SQL includes its WHERE clause and the other chart's selection.
    await openFirstMark(page, card(page, 'months'));
    await item(page, 'Drill to rows').click();
    const inMonth = await count(`${inCity} AND amount > 10 AND day < '2024-02-01'`);
    await page.getByRole('dialog').getByText(`${inMonth} rows`, { exact: true }).waitFor();
    await page.keyboard.press('Escape');
    await card(page, 'months').locator('.chart:focus').waitFor();
    await page.keyboard.press('Escape');
    await shows(page, 'orders', 3000);

    await openFirstMark(page, card(page, 'computed'));
    assert.equal(await page.locator('[role=menuitem][aria-disabled=true]').count(), 4);
    await checkAccessibility(page, 'explore-unavailable');
    await page.keyboard.press('Escape');

    await openFirstMark(page, card(page, 'cities'));
    await item(page, 'Drill by…').click();
    await item(page, 'size').waitFor();
    await checkAccessibility(page, 'explore-fields');
    await page.keyboard.type('size');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Breakdown of cities' });
    await dialog.locator('.chart[data-drawn="true"]').waitFor();
    await checkAccessibility(page, 'explore-breakdown');
    await openFirstMark(page, dialog);
    await item(page, 'Drill to rows').click();
    const small = await count(`${inCity} AND amount < 40`);
    await page.getByText(`Showing only the first 500 of ${grouped(small)} rows.`).waitFor();
    await checkAccessibility(page, 'explore-rows');
    const rows = await downloaded(page, () => page.getByRole('button', { name: 'Download CSV' }).click());
    assert.equal(rows.length - 1, small);

    await page.getByRole('navigation', { name: 'Drill path' }).getByRole('button').click();
    await page.getByRole('button', { name: 'Explore from here' }).click();
    await page.waitForURL(/\/explore/);
    await page.locator('.builder-preview .chart[data-drawn="true"]').waitFor();
    await page.getByText("O'Hare, IL").first().waitFor();
    assert.deepEqual(page.problems, []);
  });

  test('filters exclude values, and have defaults, scope and required values', async () => {
    const page = await open('/d/explore-filters');
    await page.getByRole('button', { name: /^City/ }).click();
    // The values move the buttons below them when they arrive.
    await page.getByRole('checkbox', { name: /Reno/ }).waitFor();
    await page.getByRole('button', { name: 'Is not' }).click();
    await page.getByRole('checkbox', { name: /Reno/ }).check();
    await page.getByText('Rows without a value (null) are included.').waitFor();
    await shows(page, 'orders', await count("city IS DISTINCT FROM 'Reno'"));
    await shows(page, 'modeled', await count("city IS DISTINCT FROM 'Reno'"));
    await card(page, 'unrelated').getByRole('button', { name: 'Ignores City' }).waitFor();
    await checkAccessibility(page, 'explore-is-not');

    await page.goto(`${url}/d/explore-filters/edit`);
    await page.getByRole('button', { name: /^City/ }).click();
    await page.getByLabel('Required').check();
    await page.getByLabel('Single choice').check();
    await page.getByRole('group', { name: 'Applies to' }).getByLabel('unrelated').uncheck();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Filter', exact: true }).click();
    await page.getByRole('button', { name: 'Size', exact: true }).click();
    await page.getByRole('button', { name: /^Size/ }).click();
    await page.getByRole('button', { name: /^Default/ }).click();
    await page.getByRole('checkbox', { name: /large/ }).check();
    await checkAccessibility(page, 'explore-filter-settings');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^Save/ }).click();
    await page.waitForURL(/\/d\/explore-filters$/);

    await card(page, 'orders').getByText('Choose City in the filter bar.').waitFor();
    await shows(page, 'unrelated', 3_000_000);
    await checkAccessibility(page, 'explore-required');
    await page.getByRole('button', { name: /^City/ }).click();
    await page.getByRole('radio', { name: /Reno/ }).check();
    await page.getByRole('radio', { name: /Waco/ }).check();
    await shows(page, 'modeled', await count("city = 'Waco' AND amount >= 40"));
    await shows(page, 'orders', await count("city = 'Waco'"));
    await card(page, 'orders').getByRole('button', { name: 'Ignores Size' }).waitFor();
  });

  test('missing access is reported once', async () => {
    await sql('CREATE USER explore_viewer');
    try {
      const viewer = await api('POST', '/tokens', { user: 'explore_viewer' });
      const page = await open(null, { signedIn: false });
      await page.request.post(`${url}/api/v1/session`, { data: { token: viewer.token } });
      await page.goto(`${url}/d/explore-marks`);
      await page
        .getByText(/The data of this dashboard is not available to you.*An administrator can grant/)
        .waitFor();
      assert.doesNotMatch(await page.locator('main').innerText(), /NOT_FOUND|explore_orders/);
      await checkAccessibility(page, 'explore-no-access');
    } finally {
      await sql('DROP USER explore_viewer');
    }
  });

  test('the console completes, formats, binds, filters, exports and saves', async () => {
    const page = await open(
      `/sql/new?sql=${encodeURIComponent('SELECT id,city FROM explore_orders WHERE city=$city AND ')}`,
    );
    await page.locator('[data-node="default.explore_orders"]').waitFor();
    await page.locator('.cm-content').click();
    await page.keyboard.press('Control+End');
    await page.keyboard.type('amo');
    await completion(page, 'amount').waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.type('>=$least');
    await page.getByRole('button', { name: 'Format', exact: true }).click();
    await page.locator('.cm-line').getByText('amount >= $least').waitFor();
    await page.getByTestId('validity').getByText('Valid SELECT').waitFor();
    await eventually(
      () => page.getByLabel('Type of $least').inputValue(),
      (type) => type === 'Number',
    );
    await page.getByRole('button', { name: /^Run Ctrl/ }).click();
    await page.getByText('Enter a value for $city.').waitFor();
    await page.getByLabel('Value of $city').fill("O'Hare, IL");
    await page.getByLabel('Value of $least').fill('45');
    await page.keyboard.press('Enter');
    const where = "city = 'O''Hare, IL' AND amount >= 45";
    const found = await count(where);
    await page.locator(`[data-testid=grid][data-rows="${found}"]`).waitFor();
    await page.getByLabel('Filter rows').fill('49');
    await page.getByText(`${await count(`${where} AND id::VARCHAR LIKE '%49%'`)} of ${found} rows`).waitFor();
    await checkAccessibility(page, 'explore-console');
    await page.getByRole('button', { name: 'Download all rows' }).click();
    assert.match(
      (await downloaded(page, () => item(page, 'Parquet').click())).join(''),
      /^PAR1.*O'Hare, IL/s,
    );

    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByLabel('Name', { exact: true }).fill('Explored orders');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Saved', exact: true }).waitFor();
    const saved = (await api('GET', '/saved-queries')).find(({ title }) => title === 'Explored orders');
    await page.getByRole('button', { name: 'Close Explored orders' }).click();
    await api('DELETE', `/saved-queries/${saved.id}`);
    assert.deepEqual(saved.parameters, [
      { name: 'city', type: 'Text', value: "O'Hare, IL" },
      { name: 'least', type: 'Number', value: '45' },
    ]);
  });
});
