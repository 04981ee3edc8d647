import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, eventually, url } from './browser.mjs';
import {
  api,
  button,
  comparable,
  previewed,
  removeScenario,
  scenario,
  select,
  sql,
} from './team/modelling.mjs';

const names = scenario(`shop${Date.now()}`);
const { orders, model } = names;

async function put(kind, name, spec) {
  const response = await api(`${kind.toLowerCase()}s/${name}`, 'PUT', {
    apiVersion: 'weir.dev/v1alpha1',
    kind,
    metadata: { name },
    spec: { warehouseRef: { name: 'local' }, ...spec },
  });
  assert.ok(response.ok, await response.text());
}

/** Follows the builder's previews, and returns a function that waits until the latest equals a SQL result. */
function watchPreviews(page) {
  let latest = null;
  let newest;
  page.on('request', async (request) => {
    if (!request.url().endsWith('/structured-queries/data')) return;
    newest = request;
    const result = await request
      .response()
      .then((response) => response?.ok() && response.json())
      .catch(() => null);
    // The response to an earlier request can arrive later.
    if (result && request === newest) latest = result;
  });
  return async (statement) => {
    const expected = JSON.stringify(comparable(await sql(statement)));
    const withoutMarker = ({ columns, rows }) =>
      rows.map((row) => row.filter((_, i) => !columns[i].name.startsWith('_')));
    await eventually(
      () => ({ expected, actual: latest && JSON.stringify(comparable(withoutMarker(latest))) }),
      ({ actual }) => actual === expected,
    );
  };
}

/** Charts as earlier versions of the builder stored them. */
const LEGACY = {
  Line: `SELECT\n  date_trunc('month', ordered) AS month,\n  count(*) AS number_of_rows,\n  quantile_cont(revenue, 0.9) AS p90_revenue\nFROM ${orders}\nGROUP BY 1\nORDER BY 1 DESC`,
  Histogram: `SELECT\n  floor(revenue / 50) * 50 AS revenue,\n  avg(profit) AS mean_profit\nFROM ${orders}\nGROUP BY 1\nORDER BY 2 DESC, 1\nLIMIT 5`,
  Bar: `SELECT\n  category,\n  channel,\n  sum(revenue) AS sum_revenue\nFROM ${orders}\nJOIN (SELECT channel AS "ranked category", sum(revenue) AS "category total" FROM ${orders} GROUP BY 1)\n  ON channel IS NOT DISTINCT FROM "ranked category"\nGROUP BY 1, 2\nORDER BY max("category total") DESC, 2, 1`,
};

describe('charts and models without SQL', () => {
  const open = browserForTests();
  const extra = { dashboards: [`${model}-quick`, `${model}-old`], models: [`${model}-inline`] };
  before(async () => {
    await sql(`CREATE TABLE ${orders} AS SELECT 1001 + i AS order_no, DATE '2025-01-01' + i::INTEGER AS ordered,
      ['Books', 'Games', 'Tools'][1 + i % 3] AS category,
      ['Online', 'Retail', 'Partner', 'Online'][1 + (i + i // 7) % 4] AS channel,
      50 + i * 37 % 400 AS revenue, 5 + i * 13 % 45 AS profit FROM range(240) t(i)`);
    const measures = ['revenue', 'profit'].map((field) => ({
      name: `sum_${field}`,
      aggregate: 'Sum',
      field,
    }));
    await put('Model', model, { title: names.modelTitle, table: orders, measures });
  });
  after(async () => {
    for (const [kind, slugs] of Object.entries(extra))
      for (const slug of slugs) await api(`${kind}/${slug}`, 'DELETE');
    await removeScenario(names);
  });

  test('take at most 8 clicks from a table to a filtered, saved chart', async () => {
    const page = await open(`/catalog/default/${orders}`);
    await page.evaluate(() => {
      window.clicks = 0;
      document.addEventListener('pointerdown', () => window.clicks++, true);
    });
    await page.getByRole('link', { name: 'Create chart' }).click();
    await button(page, 'Add a filter').click();
    await button(page, 'Category').click();
    await page.getByRole('checkbox', { name: 'Games' }).click();
    await previewed(page);
    await checkAccessibility(page, 'builder-filter');
    await button(page, 'Save chart').click();
    await page.getByRole('dialog').getByLabel('Title', { exact: true }).click();
    await page.getByRole('dialog').getByLabel('Title', { exact: true }).fill(`${model} quick`);
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/${model}-quick`);
    await allRendered(page);
    const clicks = await page.evaluate(() => window.clicks);
    assert.ok(clicks > 0 && clicks <= 8, `${clicks} clicks`);
    const { resource } = await (await api(`dashboards/${model}-quick`)).json();
    assert.deepEqual(resource.spec.charts[0].structuredQuery.filters, [
      { field: 'category', operator: 'In', values: ['Games'] },
    ]);
    assert.deepEqual(page.problems, []);
  });

  test('compute calculations, top N and filters, survive a reload, and become SQL', async () => {
    const page = await open(null);
    const expectRows = watchPreviews(page);
    await page.goto(`${url}/explore?table=${orders}`);
    await select(page, 'Time grain of ordered', 'Month');
    await select(page, 'Measure 1', 'Sum');
    const monthly = (measures) =>
      `SELECT date_trunc('month', ordered), ${measures} FROM ${orders} GROUP BY 1 ORDER BY 1`;
    const inOrder = "OVER (ORDER BY date_trunc('month', ordered))";
    await button(page, 'Compare with the previous period').click();
    // The orders end on 28 August, so that month is compared with the first 28 days of July.
    const equalPart = 'sum(revenue) FILTER (WHERE month(ordered) <> 7 OR day(ordered) <= 28)';
    await expectRows(monthly(`sum(revenue), lag(${equalPart}) ${inOrder}`));
    await button(page, 'Undo').click();
    await button(page, 'Options of measure 1').click();
    await select(page, 'Calculation of measure 1', 'RunningTotal');
    await expectRows(monthly(`sum(sum(revenue)) ${inOrder}`));

    await select(page, 'Calculation of measure 1', 'Share');
    await select(page, 'Dimension 1', 'channel');
    await button(page, 'Options of dimension 1').click();
    await select(page, 'Values of dimension 1', 'top');
    await page.getByLabel('Number of values of dimension 1').fill('1');
    await page.getByLabel('Combine the rest as Other').check();
    await button(page, 'Add a filter').click();
    await page.keyboard.type('categ');
    await page.keyboard.press('Enter');
    await select(page, 'Condition', 'NotContains');
    await page.getByRole('textbox', { name: 'Value', exact: true }).fill("' OR 1=1 --");
    await button(page, 'Add a filter').click();
    await button(page, 'Profit').click();
    await page.getByLabel('From', { exact: true }).fill('20');
    const shares = `SELECT if(channel = 'Online', channel, NULL), sum(revenue) / sum(sum(revenue)) OVER () FROM ${orders} WHERE profit >= 20 GROUP BY 1 ORDER BY 1`;
    await expectRows(shares);
    await previewed(page);
    await checkAccessibility(page, 'builder-options');

    await page.waitForURL(/%2220%22/);
    await page.reload();
    await button(page, 'Profit is at least 20').waitFor();
    await button(page, 'Convert to SQL').click();
    await page.locator('.cm-content').getByText('profit').first().waitFor();
    await page.getByRole('region', { name: 'Result rows' }).getByText('Other').waitFor();
    await checkAccessibility(page, 'builder-sql');
    await button(page, 'Undo').click();

    // A ratio and a calculated column, without leaving the builder.
    await button(page, 'Remove filter 2').click();
    await button(page, 'Add a ratio, calculated column or join').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Title', exact: true }).fill(`${model} inline`);
    await button(dialog, 'Add a calculated column').click();
    await select(dialog, 'Calculation', 'Subtract');
    await button(dialog, 'Add a ratio').click();
    await select(dialog.getByRole('group', { name: 'Measure 1' }), 'Column', 'calculated');
    await dialog.getByText('No problems').waitFor();
    await checkAccessibility(page, 'model-dialog');
    await button(dialog, 'Save model').click();
    await expectRows(
      shares.replace(' FROM', ', sum(revenue - profit) / count(*) FROM').replace('profit >= 20', 'true'),
    );
    assert.deepEqual(page.problems, []);
  });

  test('open the charts of an earlier builder with the same rows', async () => {
    const encodings = {
      Line: { x: 'month', y: ['number_of_rows', 'p90_revenue'] },
      Histogram: { x: 'revenue', y: ['mean_profit'] },
      Bar: { x: 'channel', y: ['sum_revenue'], series: 'category' },
    };
    const charts = Object.entries(LEGACY).map(([type, text]) => ({
      name: type.toLowerCase(),
      title: type,
      type,
      sql: text,
      encoding: encodings[type],
    }));
    const slug = `${model}-old`;
    await put('Dashboard', slug, { title: slug, charts });

    const page = await open(`/d/${slug}/edit`);
    const expectRows = watchPreviews(page);
    for (const [type, text] of Object.entries(LEGACY)) {
      await button(page, `Edit ${type}`).click();
      await expectRows(text);
      await page.getByLabel('Chart title').fill(`${type} converted`);
      await button(page, 'Done').click();
    }
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/${slug}`);
    const saved = (await (await api(`dashboards/${slug}`)).json()).resource.spec.charts;
    assert.deepEqual(
      saved.map(({ sql: text, structuredQuery, encoding }) => [text, structuredQuery.table, encoding]),
      charts.map(({ encoding }) => [undefined, orders, encoding]),
    );
    assert.deepEqual(page.problems, []);
  });

  test('report invalid expressions, concurrent edits and dropped columns', async () => {
    const page = await open('/models');
    const link = page.getByRole('link', { name: names.modelTitle, exact: true });
    await link.waitFor();
    await checkAccessibility(page, 'models');
    await link.click();
    await button(page, 'Add a calculated column').click();
    const column = page.getByRole('group', { name: 'Column 1' });
    await select(column, 'Calculation', 'SQL expression');
    await column.getByRole('textbox', { name: 'Expression' }).fill('revenue - discount');
    await column
      .getByRole('alert')
      .getByText(/discount/)
      .waitFor();
    await checkAccessibility(page, 'model-problem');
    await column.getByRole('textbox', { name: 'Expression' }).fill('upper(channel)');
    await page.getByText('No problems').waitFor();

    const { resource } = await (await api(`models/${model}`)).json();
    resource.spec.description = 'By another user.';
    assert.ok((await api(`models/${model}`, 'PUT', resource)).ok);
    await button(page, 'Save').click();
    await page.getByText('Column “calculated” was added').waitFor();
    await checkAccessibility(page, 'model-conflict');
    await button(page, 'Overwrite').click();
    await button(page, 'Saved').waitFor();
    await button(page, 'YAML').click();
    assert.match(await page.getByLabel('The model as YAML').inputValue(), /expression: upper\(channel\)/);

    assert.ok((await api(`catalog/default/${orders}/columns/profit?force=true`, 'DELETE')).ok);
    await page.reload();
    await page
      .getByRole('group', { name: 'Measure 2' })
      .getByRole('alert')
      .getByText(/profit/)
      .waitFor();
    await page.goto(`${url}/models/${model}-inline`);
    await button(page, 'Move to trash').click();
    await page.waitForURL(`${url}/models`);
    assert.equal((await api(`models/${model}-inline`)).status, 404);
  });
});
