// The browser steps of the manual, by the name of the screenshot that shows them. Walkthrough.java runs one
// at a time, with the file to write in WEIR_SCREENSHOT. To regenerate all screenshots, run update.sh.
/** @import { Page } from 'playwright-core' */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { strToU8, zipSync } from 'fflate';
import { parseAllDocuments } from 'yaml';
import { allRendered, browserForTests, settled, token, url } from '../browser.mjs';
import { createRole } from '../team/inviting.mjs';
import { button, previewed, select } from '../team/modelling.mjs';
import { openSharing, shareDashboard } from '../team/sharing.mjs';
import { runSql } from '../team/usage.mjs';

const IMAGE_BYTES_MAX = 200_000;

const CONSOLE_QUERY = `SELECT origin, count(*) AS flights, round(avg(delay), 1) AS mean_delay
FROM flights
WHERE distance > 1000
GROUP BY origin
ORDER BY flights DESC`;

/** @param {string} path */
const example = (path) => fileURLToPath(new URL(`../../../../examples/${path}`, import.meta.url));

/** @param {string} method @param {string} path @param {object} [body] */
async function api(method, path, body) {
  const response = await fetch(`${url}/api/v1${path}`, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  assert.ok(response.ok, await response.text());
}

/** A Superset export with one chart that translates, and one whose resampling does not. */
function supersetExport() {
  const charts = {
    'Flights per day': {},
    'Flights per month': { resample_rule: '1MS' },
  };
  /** @type {Record<string, object>} */
  const position = { ROOT_ID: { type: 'ROOT', children: Object.keys(charts) } };
  /** @type {Record<string, object>} */
  const files = {
    'dashboards/traffic': { dashboard_title: 'Traffic', position },
    'datasets/flights': {
      uuid: 'flights',
      table_name: 'flights',
      columns: [{ column_name: 'date', is_dttm: true }],
      metrics: [{ metric_name: 'count', expression: 'COUNT(*)' }],
    },
  };
  for (const [i, [title, settings]] of Object.entries(charts).entries()) {
    position[title] = { type: 'CHART', meta: { uuid: title, chartId: i + 1 } };
    files[`charts/${i}`] = {
      uuid: title,
      slice_name: title,
      viz_type: 'echarts_timeseries_line',
      params: { x_axis: 'date', time_grain_sqla: 'P1D', metrics: ['count'], ...settings },
      dataset_uuid: 'flights',
    };
  }
  const entries = Object.entries(files).map(([path, content]) => [
    `export/${path}.yaml`,
    strToU8(JSON.stringify(content)),
  ]);
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

/** Resizes the window to show all of an element, and nothing below it. @param {Page} page @param {string} selector */
async function endWindowBelow(page, selector) {
  const box = await page.locator(selector).last().boundingBox();
  assert.ok(box, `${selector} is not visible`);
  await page.setViewportSize({ width: 1440, height: Math.ceil(box.y + box.height) + 12 });
}

/**
 * @typedef {(path: string | null, options?: object) => Promise<Page>} Open
 * @typedef {(page: Page) => Promise<void>} Capture
 * @type {Record<string, (open: Open, capture: Capture) => Promise<void>>}
 */
const STEPS = {
  async dashboard(open, capture) {
    const page = await open('/d/on-time');
    await allRendered(page);
    await capture(page);
  },

  async 'chart-builder'(open, capture) {
    const page = await open('/explore?table=default.flights');
    await previewed(page);
    await select(page, 'Dimension 1', 'origin');
    await button(page, 'Ranking').click();
    await page.getByRole('cell', { name: 'ORD' }).waitFor();
    await previewed(page);
    await capture(page);
  },

  async notebook(open, capture) {
    const page = await open('/n/evening-delays');
    await page.locator('#by-hour-chart .chart[data-drawn="true"]').waitFor();
    await endWindowBelow(page, '#by-hour-chart');
    await capture(page);
  },

  async console(open, capture) {
    const page = await open(`/sql/new?sql=${encodeURIComponent(CONSOLE_QUERY)}`, { height: 720 });
    await page.getByText(/Valid SELECT/).waitFor();
    await page.locator('.cm-content').press('Control+Enter');
    await page.locator('.ag-cell', { hasText: 'ORD' }).waitFor();
    await page.getByRole('complementary', { name: 'Query profile' }).waitFor();
    await capture(page);
  },

  async catalog(open, capture) {
    const page = await open('/catalog/default/flights/columns', { height: 560 });
    await page.getByText('IATA code of the airport of arrival.').waitFor();
    await settled(page);
    await capture(page);
  },

  async upload(open, capture) {
    const page = await open('/catalog', { height: 800 });
    await page.getByLabel('File to load').setInputFiles(example('shop/orders.csv'));
    await page.getByRole('cell', { name: 'Cocoa' }).first().waitFor();
    await capture(page);
  },

  async import(open, capture) {
    const page = await open('/d', { height: 560 });
    await page
      .getByLabel('Dashboard file')
      .setInputFiles({ name: 'export.zip', mimeType: 'application/zip', buffer: supersetExport() });
    await page.getByText('1 translated, 1 changed').waitFor();
    await capture(page);
  },

  async model(open, capture) {
    const [model] = parseAllDocuments(readFileSync(example('models/model.yaml'), 'utf8'));
    await api('PUT', '/models/punctuality', model.toJS());
    const page = await open('/models/punctuality');
    await page.getByRole('heading', { name: 'Punctuality' }).waitFor();
    await page.waitForLoadState('networkidle');
    await capture(page);
    await api('DELETE', '/models/punctuality');
  },

  async sharing(open, capture) {
    const page = await open('/catalog', { height: 560 });
    await createRole(page, { name: 'operations', tables: ['default.flights'] });
    const sql = 'SELECT origin, count(*) AS flights FROM flights GROUP BY 1 ORDER BY 2 DESC LIMIT 10';
    await api('PUT', '/dashboards/airports', {
      apiVersion: 'weir.dev/v1alpha1',
      kind: 'Dashboard',
      metadata: { name: 'airports' },
      spec: {
        warehouseRef: { name: 'local' },
        title: 'Airports',
        visibility: 'Private',
        grants: [{ role: 'operations', privileges: ['Select'] }],
        charts: [{ name: 'busiest', type: 'Bar', sql, encoding: { x: 'origin', y: ['flights'] } }],
      },
    });
    await page.goto(`${url}/d/airports`);
    await allRendered(page);
    await openSharing(page);
    await capture(page);
    await api('DELETE', '/dashboards/airports');
    await api('DELETE', '/roles/operations');
  },

  async proposal(open, capture) {
    const page = await open('/d/on-time', { height: 720 });
    await button(page, 'Edit as draft').click();
    await page.waitForURL(/-draft-/);
    const draft = new URL(page.url()).pathname.split('/')[2];
    await page.getByLabel('Dashboard title').fill('Punctuality');
    await button(page, 'Save').click();
    await button(page, 'Propose change').click();
    const dialog = page.getByRole('dialog', { name: 'Propose change' });
    await dialog.getByLabel('Your copy of the source file').setInputFiles(example('flights/dashboard.yaml'));
    await dialog.getByText('title: Punctuality').waitFor();
    await capture(page);
    await api('DELETE', `/dashboards/${draft}`);
  },

  async report(open, capture) {
    const page = await open('/d/on-time', { height: 800 });
    await allRendered(page);
    await button(page, 'Subscribe').click();
    await page.getByRole('dialog', { name: 'Subscribe' }).getByLabel('Format').selectOption('PDF');
    await capture(page);
  },

  async connection(open, capture) {
    const page = await open('/admin/connections', { height: 800 });
    await button(page, 'New connection').click();
    const fields = { Name: 'crm', Host: 'crm.example.com', Database: 'crm', 'Database user': 'reader' };
    for (const [label, value] of Object.entries(fields))
      await page.getByLabel(label, { exact: true }).fill(value);
    await capture(page);
  },

  async streams(open, capture) {
    const page = await open('/catalog', { height: 520 });
    const settings = { bucket: { prefix: 'incoming/parcels/', table: 'default.parcels' } };
    await runSql(page, 'CREATE TABLE parcels (id BIGINT PRIMARY KEY, city VARCHAR, kg DOUBLE)');
    await runSql(page, `CREATE STREAM parcels AS '${JSON.stringify(settings)}'`);
    await page.goto(`${url}/admin/streams`);
    await page
      .getByRole('region', { name: 'Stream parcels' })
      .getByText('Running', { exact: true })
      .waitFor();
    await capture(page);
    await runSql(page, 'DROP STREAM parcels');
    await runSql(page, 'DROP TABLE parcels PURGE');
    await runSql(page, 'DROP NAMESPACE weir_streams');
  },

  async users(open, capture) {
    const page = await open('/admin/users', { height: 600 });
    await button(page, 'Invite user').click();
    await page.getByRole('dialog').getByLabel('Full name').fill('Ada');
    await page.getByRole('dialog').getByLabel('Email').fill('ada@example.com');
    await settled(page);
    await capture(page);
  },

  async 'role-editor'(open, capture) {
    const page = await open(null, { height: 720 });
    const filter = { table: 'default.flights', column: 'origin', values: ['ORD'] };
    await createRole(page, { name: 'chicago', tables: [filter.table], filter });
    await page.getByLabel('Column', { exact: true }).waitFor();
    await page.waitForLoadState('networkidle');
    await capture(page);
    await api('DELETE', '/roles/chicago');
  },

  async usage(open, capture) {
    const page = await open('/d/on-time', { height: 720 });
    await allRendered(page);
    await page.goto(`${url}/usage`);
    await page.getByRole('tabpanel', { name: 'Usage by user' }).getByRole('cell').first().waitFor();
    await settled(page);
    await capture(page);
  },

  async 'tutorial-builder'(open, capture) {
    const page = await open('/catalog/default/orders');
    await page.getByRole('link', { name: 'Create chart' }).click();
    await previewed(page);
    await select(page, 'Time grain of ordered', 'Month');
    await button(page, 'Add a dimension').click();
    await select(page, 'Dimension 2', 'product');
    await button(page, 'Stacked bar').click();
    await page.getByRole('cell', { name: 'Cocoa' }).first().waitFor();
    await previewed(page);
    await capture(page);

    await button(page, 'Save chart').click();
    await page.getByRole('dialog').getByLabel('Title', { exact: true }).fill('Sales');
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/sales`);
  },

  async 'tutorial-shared'(open, capture) {
    const owner = await open('/d/sales');
    assert.deepEqual(await shareDashboard(owner, 'ada'), []);

    const page = await open(`/login#token=${process.env.ADA_TOKEN}`, { signedIn: false });
    const response = page.waitForResponse('**/dashboards/sales/charts/*/data');
    await page.getByRole('link', { name: 'Dashboards', exact: true }).click();
    await page.getByRole('link', { name: 'Sales' }).first().click();
    /** @type {{rows: unknown[][]}} */
    const { rows } = await (await response).json();
    const orders = rows.reduce((sum, [, , count]) => sum + Number(count), 0);
    assert.equal(orders, 403, 'Ada sees only the North region');
    await allRendered(page);
    await endWindowBelow(page, '.chart-card');
    await capture(page);
  },

  async 'tutorial-live'(open, capture) {
    const page = await open('/d/shop');
    await page.getByRole('cell', { name: 'Online' }).waitFor();
    await allRendered(page);
    await endWindowBelow(page, '.chart-card');
    await capture(page);
  },
};

const file = process.env.WEIR_SCREENSHOT ?? '';
const name = basename(file, '.png');

/** @type {Capture} */
async function capture(page) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.fonts.ready);
  const image = await page.screenshot();
  assert.ok(image.length < IMAGE_BYTES_MAX, `${name}.png has ${image.length} bytes; show a smaller area`);
  writeFileSync(file, image);
}

describe('the manual', () => {
  const open = browserForTests();

  test(name, async () => {
    assert.ok(name in STEPS, `Add the steps for ${name}.png to ${import.meta.url}`);
    await STEPS[name](open, capture);
  });
});
