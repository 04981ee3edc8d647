import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, eventually, screenshot, url } from './browser.mjs';
import { api, button, select, sql } from './team/modelling.mjs';

const name = `defaults${Date.now()}`;
const [lines, products] = [`${name}_lines`, `${name}_products`];
/** More than the 10,000 rows that a preview loads. */
const LINES = 12_000;

const MODEL = {
  warehouseRef: { name: 'local' },
  title: name,
  table: lines,
  joins: [{ name: 'product', table: products, keys: [{ field: 'productID', column: 'productID' }] }],
  fields: [
    { name: 'lineID', hidden: true },
    { name: 'shipMode', title: 'Delivery', description: 'How the goods travel' },
  ],
  measures: [{ name: 'revenue', aggregate: 'Sum', field: 'amount', format: { kind: 'Money', unit: 'EUR' } }],
};

/** Records the texts that each canvas shows, and whether they lie within it. Runs in the page. */
function recordCanvasTexts() {
  const { clearRect, fillText } = CanvasRenderingContext2D.prototype;
  Object.assign(CanvasRenderingContext2D.prototype, {
    clearRect(...area) {
      this.canvas.texts = [];
      clearRect.apply(this, area);
    },
    fillText(text, x, y) {
      const { actualBoundingBoxLeft: left, actualBoundingBoxRight: right } = this.measureText(text);
      const ends = [x - left, x + right].map((end) => this.getTransform().transformPoint({ x: end, y }).x);
      this.canvas.texts ??= [];
      this.canvas.texts.push({ text, fits: ends.every((end) => end > -1 && end < this.canvas.width + 1) });
      fillText.call(this, text, x, y);
    },
  });
}

/** Returns the texts of the cards that are shortened, or that start or end out of view. Runs in the page. */
function clippedTexts() {
  const drawn = [...document.querySelectorAll('.chart-card canvas')].flatMap((canvas) => canvas.texts ?? []);
  if (drawn.length === 0) throw new Error('No canvas text was recorded.');
  const overflows = (box) =>
    box.clientWidth > 1 &&
    getComputedStyle(box).overflowX !== 'visible' &&
    (box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 1);
  return [
    ...drawn.filter(({ text, fits }) => !fits || /…|\.\.\./.test(text)).map(({ text }) => text),
    ...[...document.querySelectorAll('.chart-card *')].filter(overflows).map((box) => box.textContent),
  ].filter(Boolean);
}

/** Returns the titles of the cards, row by row, and asserts that they cover their grid without a hole. */
async function fullRows(page, grid) {
  const whole = await page.locator(grid).boundingBox();
  const cards = await page.locator('.chart-card').evaluateAll((all) =>
    all.map((card) => ({
      ...card.getBoundingClientRect().toJSON(),
      title: card.querySelector('h2').textContent,
    })),
  );
  const GAP = 12;
  const covered = cards.reduce((sum, { width, height }) => sum + (width + GAP) * (height + GAP), 0);
  assert.ok(
    Math.abs(covered / ((whole.width + GAP) * (whole.height + GAP)) - 1) < 0.005,
    'the grid has a hole',
  );
  const tops = [...new Set(cards.map(({ top }) => top))].sort((a, b) => a - b);
  return tops.map((top) =>
    cards
      .filter((card) => card.top === top)
      .sort((a, b) => a.left - b.left)
      .map(({ title }) => title),
  );
}

/** Waits until the builder's preview has a title and shows its rows. */
async function previewed(page, title) {
  await eventually(
    () => page.getByLabel('Chart title').inputValue(),
    (shown) => shown === title,
  );
  await page
    .locator('.builder-preview[aria-busy="false"] :is(.chart[data-drawn="true"], table, .big-number)')
    .waitFor();
}

async function downloaded(page, type) {
  await button(page, 'Download').click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: type }).click(),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

async function openFirstMark(page, scope) {
  await scope.locator('.chart[data-drawn="true"]').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
}

describe('charts built with the defaults', () => {
  const open = browserForTests();
  before(async () => {
    await sql(
      `CREATE TABLE ${products} AS SELECT range AS productID, 'Hand-rolled mountain cheese ' || range AS productName, 'Category ' || range % 4 AS categoryName FROM range(20)`,
    );
    await sql(
      `CREATE TABLE ${lines} AS SELECT range AS lineID, range % 20 AS productID, DATE '2022-01-01' + (range % 900)::INTEGER AS orderDate, ['Air', 'Rail', 'Sea'][1 + range % 3] AS shipMode, 100 + range % 20 * 10 AS amount FROM range(${LINES})`,
    );
    const resource = { apiVersion: 'weir.dev/v1alpha1', kind: 'Model', metadata: { name }, spec: MODEL };
    assert.ok((await api(`models/${name}`, 'PUT', resource)).ok);
  });
  after(async () => {
    await api(`dashboards/${name}`, 'DELETE');
    await api(`models/${name}?force=true`, 'DELETE');
    for (const table of [lines, products]) await sql(`DROP TABLE IF EXISTS ${table}`);
  });

  test('have readable titles, numbers on top, no holes and no clipped text', async () => {
    const page = await open(null);
    await page.addInitScript(recordCanvasTexts);
    await page.goto(`${url}/new`);
    await page.getByLabel('Dashboard title').fill(name);
    const compare = () => button(page, 'Compare with the previous period').click();
    const charts = {
      'Revenue by product': () => select(page, 'Dimension 1', 'product.productName'),
      'Revenue by category and year': async () => {
        await select(page, 'Time grain of orderDate', 'Year');
        await button(page, 'Add a dimension').click();
        await select(page, 'Dimension 2', 'product.categoryName');
        await button(page, 'Pivot table').click();
      },
      'Revenue in the latest month': () => compare().then(() => button(page, 'Number').click()),
      'Monthly revenue': compare,
      Revenue: () => button(page, 'Remove dimension 1').click(),
    };
    for (const [title, configure] of Object.entries(charts)) {
      await button(page, 'Chart').click();
      await select(page, 'Source', `model:${name}`);
      await configure();
      await previewed(page, title);
      await button(page, 'Add to dashboard').click();
    }
    for (const field of ['Order date', 'Product category name']) {
      await button(page, 'Filter').click();
      await button(page.getByRole('dialog'), field).click();
    }
    const rows = [
      ['Revenue in the latest month', 'Revenue'],
      ['Revenue by product', 'Monthly revenue'],
      ['Revenue by category and year'],
    ];
    assert.deepEqual(await fullRows(page, '.react-grid-layout'), rows);
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/${name}`);
    await allRendered(page);
    await screenshot(page, 'defaults-dashboard');
    assert.deepEqual(await fullRows(page, '.dashboard-grid'), rows);
    assert.deepEqual(await page.evaluate(clippedTexts), []);
    const { filters } = (await (await api(`dashboards/${name}`)).json()).resource.spec;
    assert.deepEqual(
      filters.map(({ title }) => title),
      ['Order date', 'Category'],
    );
    assert.deepEqual(page.problems, []);
  });

  test('are filtered with OR, drilled into and downloaded before they are saved', async () => {
    const page = await open(`/explore?model=${name}`);
    await page.getByRole('combobox', { name: 'Dimension 1' }).click();
    const picker = page.getByRole('dialog');
    await picker.getByText('How the goods travel').waitFor();
    assert.equal(await button(picker, 'Line ID').count(), 0);
    await checkAccessibility(page, 'builder-fields');
    await page.keyboard.type('product name');
    await page.keyboard.press('Enter');
    for (const [field, value] of [
      ['Delivery', 'Air'],
      ['Product category name', 'Category 0'],
    ]) {
      await button(page, 'Add a filter').click();
      await button(page, field).click();
      await page.getByRole('checkbox', { name: value }).check();
    }
    await select(page, 'Combination of filters 1 and 2', 'or');
    const matching = `FROM ${lines} JOIN ${products} USING (productID) WHERE (shipMode = 'Air' OR categoryName = 'Category 0')`;
    const ranking = await sql(`SELECT productName, sum(amount) ${matching} GROUP BY 1 ORDER BY 2 DESC, 1`);
    await page.getByText(`${ranking.length} rows in`).waitFor();
    await previewed(page, 'Revenue by product');
    await screenshot(page, 'builder-alternatives');
    assert.deepEqual((await downloaded(page, 'CSV')).trim().split(/\r?\n/).slice(1), ranking.map(String));
    assert.match(await downloaded(page, 'SVG'), /^<svg.*Revenue by product/);

    await openFirstMark(page, page.locator('.builder-preview'));
    await page.getByRole('menuitem', { name: 'Drill by…' }).click();
    await page.getByRole('menuitem', { name: 'Delivery' }).click();
    await openFirstMark(page, page.getByRole('dialog', { name: 'Breakdown of Revenue by product' }));
    await page.getByRole('menuitem', { name: 'Drill to rows' }).click();
    const [[count]] = await sql(
      `SELECT count(*) ${matching} AND productName = '${ranking[0][0]}' AND shipMode = 'Air'`,
    );
    await page.getByRole('dialog').getByText(`${count} rows`, { exact: true }).waitFor();
    await screenshot(page, 'builder-drill');
    await button(page, 'Explore from here').click();
    await page.locator('.builder-preview').getByText(`${count} rows in`).waitFor();

    await page.goto(`${url}/explore?sql=${encodeURIComponent(`SELECT lineID FROM ${lines}`)}`);
    assert.equal((await downloaded(page, 'CSV')).trim().split('\n').length - 1, LINES);
    assert.deepEqual(page.problems, []);
  });
});
