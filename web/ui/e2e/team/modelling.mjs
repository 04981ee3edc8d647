// The first half of a team's day, without typed SQL: upload two files, join them in a model, build a
// dashboard, and drill to rows. Each step takes a signed-in page and checks its numbers against SQL.
import assert from 'node:assert/strict';
import { allRendered, eventually, token, url } from '../browser.mjs';

export const STATES = ['California', 'Texas', 'New York', 'Georgia', 'Washington', 'Ohio'];
const CATEGORIES = ['Books', 'Games', 'Tools'];
/** The channel that the filtered chart shows. Its apostrophe must stay part of the value. */
export const CHANNEL = "Partner's shop";
const CHANNELS = ['Online', 'Retail', CHANNEL, 'Online'];
const STORES = 12;
const ORDERS = 240;

/** Returns the names of the objects that the steps create. `name` must be a lowercase word. */
export function scenario(name) {
  const [orders, stores] = [`${name}_orders`, `${name}_stores`];
  return {
    orders,
    stores,
    model: `${name}-sales`,
    modelTitle: `${name} sales`,
    dashboard: `${name}-overview`,
    dashboardTitle: `${name} overview`,
    /** The rows of the model, for queries that check it. */
    joined: `${orders} o LEFT JOIN ${stores} s ON o.store_id = s.store_id`,
  };
}

/** Calls the REST API as the administrator. */
export const api = (path, method = 'GET', body = undefined) =>
  fetch(`${url}/api/v1/${path}`, {
    method,
    headers: {
      Authorization: `Bearer ${token}`,
      'Content-Type': 'application/json',
      Accept: 'application/json',
    },
    body: body && JSON.stringify(body),
  });

/** Runs a statement as the administrator and returns its rows. */
export async function sql(statement) {
  const { id } = await (await api('queries', 'POST', { sql: statement })).json();
  const status = await eventually(
    async () => (await api(`queries/${id}?wait=30`)).json(),
    ({ state }) => ['SUCCEEDED', 'FAILED', 'CANCELLED'].includes(state),
  );
  assert.equal(status.state, 'SUCCEEDED', `${statement}: ${status.error?.message}`);
  return (await (await api(`queries/${id}/rows?limit=10000`)).json()).rows;
}

/** Makes rows comparable: large integers and decimals arrive as strings, and sums differ in their last bits. */
export const comparable = (rows) =>
  rows.map((row) =>
    row.map((cell) => (/^-?\d+(\.\d+)?$/.test(String(cell)) ? Number(Number(cell).toPrecision(10)) : cell)),
  );

export const button = (scope, name) => scope.getByRole('button', { name, exact: true });

/** Chooses an option of a select element, or a field in the builder's field picker. */
export async function select(scope, name, value) {
  const control = scope.getByRole('combobox', { name, exact: true });
  if ((await control.getAttribute('aria-haspopup')) === null) return control.selectOption(value);
  await control.click();
  return scope.locator(`dialog [data-field="${value}"]`).click();
}

/** Waits until the builder's preview shows the result of its current query. */
export const previewed = (page) =>
  page.locator('.builder-preview[aria-busy="false"] :is(.chart[data-drawn="true"], table)').first().waitFor();

/** Returns the texts of a table's cells, row by row. */
export const cellsOf = (table) =>
  table
    .locator('tbody tr, tfoot tr')
    .evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent.trim())));

const csv = (header, count, row) =>
  [header, ...Array.from({ length: count }, (_, i) => row(i).join(','))].join('\n');

const storesFile = () =>
  csv('store_id,store,state', STORES, (i) => [i + 1, `Store ${i + 1}`, STATES[i % STATES.length]]);

const ordersFile = () =>
  csv('order_no,store_id,ordered,category,channel,revenue,profit', ORDERS, (i) => [
    1001 + i,
    ((i * i + (i >> 2)) % STORES) + 1,
    new Date(Date.UTC(2025, 0, 1 + i)).toISOString().slice(0, 10),
    CATEGORIES[i % CATEGORIES.length],
    CHANNELS[(i + Math.floor(i / 7)) % CHANNELS.length],
    50 + ((i * 37) % 400),
    5 + ((i * 13) % 45),
  ]);

/** Uploads the stores and their orders as two tables. */
export async function uploadFiles(page, { orders, stores }) {
  for (const [table, text, count] of [
    [stores, storesFile(), STORES],
    [orders, ordersFile(), ORDERS],
  ]) {
    await page.goto(`${url}/catalog`);
    await page
      .getByLabel('File to load')
      .setInputFiles({ name: `${table}.csv`, mimeType: 'text/csv', buffer: Buffer.from(text) });
    await button(page, 'Load').click();
    await page.waitForURL(`**/catalog/default/${table}`);
    assert.deepEqual(comparable(await sql(`SELECT count(*) FROM ${table}`)), [[count]]);
  }
}

/** From the page of the orders table, creates a model with the join `store` and the ratio `margin`. */
export async function createModel(page, { stores, model, modelTitle }) {
  const group = (name) => page.getByRole('group', { name, exact: true });
  const rename = async (item, name) => {
    await group(item).getByRole('textbox', { name: 'Name' }).fill(name);
    await page.keyboard.press('Enter');
  };
  await page.getByRole('link', { name: 'Create model' }).click();
  await page.getByRole('textbox', { name: 'Title', exact: true }).fill(modelTitle);
  await button(page, 'Add a join').click();
  await select(page, 'Joined table', `default.${stores}`);
  await rename('Join 1', 'store');
  assert.equal(await page.getByLabel('Field of key 1').inputValue(), 'store_id', 'the suggested key');
  assert.equal(await page.getByLabel('Joined column of key 1').inputValue(), 'store_id');

  // The ratio brings a sum and a count with it.
  await button(page, 'Add a ratio').click();
  await select(group('Measure 2'), 'Calculation', 'Sum');
  await select(group('Measure 2'), 'Column', 'profit');
  await select(page, 'Numerator', 'sum_profit');
  await select(page, 'Denominator', 'sum_revenue');
  await select(group('Measure 3'), 'Format', 'Percent');
  await rename('Measure 3', 'margin');
  await page.getByText('No problems').waitFor();
  await button(page, 'Save').click();
  await page.waitForURL(`${url}/models/${model}`);
}

/** Returns the rows that the builder lists below its preview, once they equal `expected`. */
async function expectPreview(page, expected) {
  const table = page.getByRole('region', { name: 'Result rows' }).getByRole('table');
  await eventually(
    () => cellsOf(table),
    (cells) => JSON.stringify(cells) === JSON.stringify(expected),
  );
}

const amount = (value) => Number(value).toLocaleString('en-GB');
const percent = (share) => `${(share * 100).toFixed(1)}%`;
const MARGIN = 'sum(profit) / sum(revenue)';

async function addChart(page, { model }, title, configure) {
  await button(page, 'Chart').click();
  await select(page, 'Source', `model:${model}`);
  await previewed(page);
  await configure();
  await page.getByLabel('Chart title').fill(title);
  await previewed(page);
  await button(page, 'Add to dashboard').click();
}

/** From the model's page, builds a dashboard with a filtered chart, a pivot table with totals and a state map. */
export async function buildDashboard(page, names) {
  const { joined, dashboard, dashboardTitle } = names;
  await button(page, 'Explore').click();
  await select(page, 'Dimension 1', 'category');
  await button(page, 'Add a filter').click();
  await button(page, 'Channel').click();
  await page.getByRole('checkbox', { name: CHANNEL }).check();
  const filtered = await sql(
    `SELECT category, sum(revenue) FROM ${joined} WHERE channel = 'Partner''s shop' GROUP BY 1 ORDER BY 2 DESC`,
  );
  await expectPreview(
    page,
    filtered.map(([category, revenue]) => [category, amount(revenue)]),
  );
  await page.getByLabel('Chart title').fill('Partner revenue');
  await button(page, 'Save chart').click();
  await page.getByRole('dialog').getByLabel('Title', { exact: true }).fill(dashboardTitle);
  await button(page, 'Save').click();
  await page.waitForURL(`${url}/d/${dashboard}`);

  await page.getByRole('link', { name: 'Edit' }).click();
  await addChart(page, names, 'Margin', async () => {
    await select(page, 'Measure 1', 'measure:margin');
    await select(page, 'Dimension 1', 'store.state');
    await button(page, 'Pivot table').click();
    await button(page, 'Add a row field').click();
    await select(page, 'Row field 2', 'channel');
    await button(page, 'Add a column field').click();
    await select(page, 'Column field 1', 'category');
  });
  await addChart(page, names, 'Revenue by state', async () => {
    await button(page, 'Region map').click();
    const states = await sql(`SELECT state, sum(revenue) FROM ${joined} GROUP BY 1 ORDER BY 1`);
    await expectPreview(
      page,
      states.map(([state, revenue]) => [state, amount(revenue)]),
    );
  });
  await button(page, 'Save').click();
  await page.waitForURL(`${url}/d/${dashboard}`);
  await checkDashboard(page, names);
}

const card = (page, chart) => page.locator(`.chart-card[data-chart="${chart}"]`);

/**
 * Reloads the dashboard and checks every number that its charts receive, and those that the pivot table shows.
 * `condition` is the row filter of the page's user, if any, on the columns of both tables.
 */
export async function checkDashboard(page, { joined, dashboard }, condition = 'true') {
  // The previous page may still be loading the same charts.
  await page.goto('about:blank');
  const received = ['partner-revenue', 'margin', 'revenue-by-state'].map(async (chart) => {
    const response = await page.waitForResponse(`**/dashboards/${dashboard}/charts/${chart}/data`);
    return comparable((await response.json()).rows);
  });
  await page.goto(`${url}/d/${dashboard}`);
  const [ranking, pivot, map] = await Promise.all(received);
  await allRendered(page);
  const from = `FROM ${joined} WHERE (${condition})`;
  const expected = async (statement) => comparable(await sql(statement));
  assert.deepEqual(
    ranking,
    await expected(
      `SELECT category, sum(revenue) ${from} AND channel = 'Partner''s shop' GROUP BY 1 ORDER BY 2 DESC`,
    ),
  );
  assert.deepEqual(map, await expected(`SELECT state, sum(revenue) ${from} GROUP BY 1 ORDER BY 1`));
  const margins = await expected(
    `SELECT state, channel, category, ${MARGIN} ${from} GROUP BY ROLLUP (state, channel), ROLLUP (category) ORDER BY 1, 2, 3`,
  );
  assert.deepEqual(
    pivot.map((row) => row.slice(0, 4)),
    margins,
  );
  const table = card(page, 'margin').locator('table');
  await table.waitFor();
  const shown = (await cellsOf(table)).flat().filter((text) => text.endsWith('%'));
  assert.deepEqual(
    shown,
    margins.map((row) => percent(row[3])),
  );
}

/** On the dashboard, drills from the largest bar of the filtered chart to its orders. */
export async function drillToRows(page, { joined }) {
  const partner = `FROM ${joined} WHERE channel = 'Partner''s shop'`;
  const [[category]] = await sql(`SELECT category ${partner} GROUP BY 1 ORDER BY sum(revenue) DESC LIMIT 1`);
  const orders = await sql(
    `SELECT order_no, revenue, o.store_id ${partner} AND category = '${category}' ORDER BY 1`,
  );
  await card(page, 'partner-revenue').locator('.chart').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const [response] = await Promise.all([
    page.waitForResponse('**/drill/data'),
    page.getByRole('menuitem', { name: 'Drill to rows' }).click(),
  ]);
  const { columns, rows } = await response.json();
  const positions = ['order_no', 'revenue', 'store_id'].map((name) =>
    columns.findIndex((column) => column.name === name),
  );
  const drilled = comparable(rows.map((row) => positions.map((at) => row[at])));
  assert.deepEqual(
    drilled.sort(([a], [b]) => a - b),
    comparable(orders),
  );
  await page.getByRole('dialog').getByText(`${orders.length} rows`).waitFor();
}

/** Removes everything that the steps have created. */
export async function removeScenario({ orders, stores, model, dashboard }) {
  await api(`dashboards/${dashboard}`, 'DELETE');
  await api(`models/${model}?force=true`, 'DELETE');
  for (const table of [orders, stores]) await sql(`DROP TABLE IF EXISTS ${table}`);
}
