import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { allRendered, browserForTests, screenshot } from './browser.mjs';

const card = (page, name) => page.locator(`[data-chart="${name}"]`);
const figure = (page, name) => card(page, name).locator('.big-number b').innerText();

describe('dashboard', () => {
  const open = browserForTests();

  test('renders every chart, and offers downloads, a table view and a favorite', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    assert.equal(await page.locator('.chart-card').count(), 10);
    assert.equal(await figure(page, 'flights'), '3,000,000');
    await page.getByRole('button', { name: /^Updated (just now|\d+ \w+ ago)$/ }).waitFor();
    // A canvas with a single color would be blank.
    const colors = await page.locator('.chart').evaluateAll((charts) =>
      charts.map((chart) => {
        const seen = new Set();
        for (const canvas of chart.querySelectorAll('canvas')) {
          const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
          for (let i = 0; i < data.length; i += 40) seen.add(`${data[i]},${data[i + 1]},${data[i + 2]}`);
        }
        return seen.size;
      }),
    );
    assert.equal(colors.length, 4);
    assert.ok(
      colors.every((count) => count > 4),
      `colours: ${colors}`,
    );
    assert.deepEqual(page.problems, []);
    await screenshot(page, 'dashboard-light');

    const download = async (menu, item) => {
      await page.getByRole('button', { name: menu, exact: true }).click();
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('menuitem', { name: item }).click(),
      ]);
      return readFileSync(await file.path(), 'utf8');
    };

    await card(page, 'flights').hover();
    assert.match(await download('Menu of Flights', 'Download CSV'), /3000000/);
    assert.match(await download('Dashboard menu', 'Print or PDF'), /^%PDF-/);

    await card(page, 'late-by-origin').locator('.chart').focus();
    await page.keyboard.press('v');
    await card(page, 'late-by-origin').getByRole('columnheader', { name: 'Late share' }).waitFor();
    assert.ok((await card(page, 'late-by-origin').getByRole('row').count()) > 10);

    await page.getByRole('button', { name: 'Add to favorites' }).click();
    await page
      .getByRole('navigation', { name: 'Main' })
      .getByRole('link', { name: 'On-time performance' })
      .waitFor();
    await page.getByRole('button', { name: 'Remove from favorites' }).click();
    await page.getByRole('button', { name: 'Add to favorites' }).waitFor();
  });

  test('uses the cache on reload, and bypasses it on refresh', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    await page.reload();
    await allRendered(page);
    await page.getByRole('button', { name: /^Updated/ }).click();
    await page.getByRole('dialog', { name: 'Data freshness' }).getByText('10 of 10 charts').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('r');
    await page.waitForFunction(() => document.querySelectorAll('[data-cache="miss"]').length >= 6);
    await allRendered(page);
    await card(page, 'late-by-day').hover();
    await card(page, 'late-by-day').getByRole('button', { name: /Why\?/ }).click();
    const details = page.getByRole('complementary', { name: /Details of/ });
    await details.getByText('from request to render').waitFor();
    assert.match(await details.innerText(), /Run[\s\S]*ms[\s\S]*snapshot \d{10,}/);
    // Rollups are built in the background, so either outcome is valid here.
    assert.match(await details.innerText(), /Rollup\s+(Used|None, because) \S/);
    await screenshot(page, 'dashboard-details-light');
  });

  test('a filter applies to every chart and is stored in the URL', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    await page.getByRole('button', { name: /^Origin/ }).click();
    await page.getByLabel('Search Origin').fill('ord');
    await page.getByRole('dialog').getByText('ORD').waitFor();
    await screenshot(page, 'dashboard-filter-light');
    await page.getByRole('checkbox', { name: /ORD/ }).check();
    await page.waitForFunction(
      () => document.querySelector('[data-chart="flights"] b')?.textContent === '166,341',
    );
    assert.match(page.url(), /f\.origin=ORD/);
    await page.keyboard.press('Escape');
    await page.reload();
    await allRendered(page);
    assert.equal(await figure(page, 'flights'), '166,341');
    await page.getByRole('button', { name: 'Clear Origin' }).click();
    await page.waitForFunction(
      () => document.querySelector('[data-chart="flights"] b')?.textContent === '3,000,000',
    );
  });

  test('number and date ranges filter too, and an empty result is explained', async () => {
    const page = await open('/d/on-time');
    await page.getByRole('button', { name: /^Distance/ }).click();
    await page.getByLabel('Distance: from').fill('4900');
    await page.keyboard.press('Enter');
    await page.waitForURL(/f\.distance=4900\.\./);
    await page.keyboard.press('Escape');
    await page.goto(`${page.url()}&f.departure=2001-01-01..2001-01-01&f.destination=ORD`);
    await page
      .getByText(/No rows match .*Departure 1 Jan 2001.*Distance from 4,900/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: /^Departure/ }).click();
    await page.getByLabel('Departure: start date').waitFor();
    await screenshot(page, 'dashboard-empty-light');
  });

  test('a click on a bar cross-filters, and Escape clears the filter', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    const box = await card(page, 'late-by-origin').locator('.chart').boundingBox();
    await page.mouse.click(box.x + box.width * 0.4, box.y + box.height * 0.5);
    await page.waitForURL(/f\.origin=[A-Z]{3}/);
    await page.getByRole('button', { name: 'Clear Origin' }).waitFor();
    await allRendered(page);
    assert.notEqual(await figure(page, 'flights'), '3,000,000');
    await screenshot(page, 'dashboard-cross-light');
    await page.mouse.move(0, 0);
    await page.keyboard.press('Escape');
    await page.waitForFunction(() => !window.location.search.includes('f.origin'));
  });

  test('a failing chart shows its error without affecting the others', async () => {
    const page = await open('/d/on-time?asof=2001-01-01T00:00:00Z');
    await page.waitForFunction(
      () => document.querySelectorAll('.chart-card .error-note, .chart-card .note').length === 10,
    );
    await screenshot(page, 'dashboard-failed-light');
  });

  test('a missing dashboard shows an error', async () => {
    const page = await open('/d/nothing-here');
    await page.getByRole('alert').getByText('RESOURCE_NOT_FOUND').waitFor();
  });

  test('the dark theme applies from the first paint', async () => {
    const page = await open('/d', { theme: 'dark' });
    await page.getByRole('main').waitFor();
    assert.equal(
      await page.evaluate(() => getComputedStyle(document.body).backgroundColor),
      'rgb(14, 17, 21)',
    );
  });
});
