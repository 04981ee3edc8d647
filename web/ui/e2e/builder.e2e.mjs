import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, describe, test } from 'node:test';
import { allRendered, browserForTests, screenshot, token, url } from './browser.mjs';
import { select } from './team/modelling.mjs';

const title = `Made in the browser ${Date.now()}`;
const slug = title.toLowerCase().replaceAll(' ', '-');
const api = (path, init = {}) =>
  fetch(`${url}/api/v1/dashboards/${path}`, {
    ...init,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json', ...init.headers },
  });

const rendered = (page) => page.locator('.builder-preview .chart[data-drawn="true"]').waitFor();
const button = (page, name) => page.getByRole('button', { name, exact: true });

describe('a dashboard built in the browser', () => {
  const open = browserForTests();
  after(() => api(slug, { method: 'DELETE' }));

  test('is three clicks from an open table', async () => {
    const page = await open('/catalog/default/flights');
    await page.getByRole('link', { name: 'Create chart' }).click();
    await rendered(page);
    await screenshot(page, 'builder-light');
    await button(page, 'Save chart').click();
    await page.getByRole('dialog').getByLabel('Title', { exact: true }).fill(title);
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/${slug}`);
    await allRendered(page);
    await page.setViewportSize({ width: 1000, height: 700 });
    await page.goto(`${url}/d/on-time`);
    await allRendered(page);
    assert.equal(
      (await page.locator('.dashboard-head').boundingBox())?.height,
      44,
      'the header has one line',
    );
    assert.deepEqual(page.problems, []);
  });

  test('gets a chart, a filter, a tab and a new layout, also by keyboard', async () => {
    const page = await open(`/d/${slug}`);
    await allRendered(page);
    await page.getByRole('link', { name: 'Edit' }).click();
    await button(page, 'Chart').click();
    await page.getByRole('combobox', { name: 'Source' }).selectOption('default.flights');
    await rendered(page);
    await select(page, 'Dimension 1', 'origin');
    await button(page, 'Ranking').click();
    await page.getByRole('cell', { name: 'ORD' }).waitFor();
    await rendered(page);
    await screenshot(page, 'builder-ranking-light');
    await button(page, 'Add to dashboard').click();

    await button(page, 'Filter').click();
    await page
      .getByRole('region', { name: 'flights' })
      .getByRole('button', { name: /^Origin/ })
      .click();
    const ranking = page.locator('.edit-card').nth(1);
    const before = await ranking.boundingBox();
    await ranking.focus();
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await page.waitForFunction(
      ([from]) => document.querySelectorAll('.edit-card')[1].getBoundingClientRect().height > from + 20,
      [before.height],
    );
    await screenshot(page, 'edit-light');
    await button(page, 'Save').click();
    await page.waitForURL(`${url}/d/${slug}`);
    await allRendered(page);

    await page
      .getByRole('toolbar', { name: 'Filters' })
      .getByRole('button', { name: /^Origin/ })
      .waitFor();
    assert.deepEqual(page.problems, []);
  });

  test('restores a saved version, and then the newer one', async () => {
    const page = await open(`/d/${slug}`);
    await allRendered(page);
    const restore = async (choose) => {
      await button(page, 'Dashboard menu').click();
      await page.getByRole('menuitem', { name: 'Versions' }).click();
      await choose(page.getByRole('list', { name: 'Saved versions' }).getByRole('button')).click();
      await page.getByText(/^Changes since version/).waitFor();
      await screenshot(page, 'versions-light');
      await button(page, 'Restore this version').click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    };
    const charts = (count) =>
      page.waitForFunction((n) => document.querySelectorAll('.chart-card').length === n, count);

    await charts(2);
    await restore((versions) => versions.last());
    await charts(1);
    await restore((versions) => versions.nth(1));
    await charts(2);
    assert.deepEqual(page.problems, []);
  });

  test('resolves a conflict when two users save it, and restores unsaved changes after a reload', async () => {
    const page = await open(`/d/${slug}/edit`);
    await page.getByLabel('Dashboard title').fill(`${title}!`);
    const { resource } = await (await api(slug)).json();
    resource.spec.description = 'By another user.';
    assert.equal(resource.spec.visibility, 'Private');
    resource.spec.visibility = 'Everyone';
    assert.equal((await api(slug, { method: 'PUT', body: JSON.stringify(resource) })).status, 200);
    await button(page, 'Save').click();
    const dialog = page.getByRole('dialog', { name: /Another user/ });
    await dialog.getByText(/The title was changed/).waitFor();
    await screenshot(page, 'conflict-light');
    await dialog.getByRole('button', { name: 'Overwrite' }).click();
    await page.waitForURL(`${url}/d/${slug}`);
    await page.getByRole('heading', { name: `${title}!`, level: 1 }).waitFor();
    assert.equal((await (await api(slug)).json()).resource.spec.visibility, 'Everyone', 'the sharing stays');

    await page.goto(`${url}/d/${slug}/edit`);
    await page.getByLabel('Dashboard title').fill('Not saved');
    page.on('dialog', (dialog) => dialog.accept());
    await page.reload();
    await page.getByText(/Restored your unsaved changes/).waitFor();
    assert.equal(await page.getByLabel('Dashboard title').inputValue(), 'Not saved');
    await button(page, 'Discard changes').click();
    await page.waitForFunction(
      (text) => document.querySelector('[aria-label="Dashboard title"]').value === text,
      `${title}!`,
    );
  });

  test('round-trips through YAML', async () => {
    const page = await open(`/d/${slug}`);
    await allRendered(page);
    await button(page, 'Dashboard menu').click();
    await page.getByRole('menuitem', { name: 'YAML' }).click();
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
    const text = readFileSync(await file.path(), 'utf8');
    assert.match(text, /kind: Dashboard/);
    await button(page, 'Close').click();
    await button(page, 'Dashboard menu').click();
    await page.getByRole('menuitem', { name: 'Move to trash' }).click();
    await page.waitForURL(`${url}/d`);
    assert.equal((await api(slug)).status, 404);
    await page
      .getByLabel('Dashboard file')
      .setInputFiles({ name: 'it.yaml', mimeType: 'application/yaml', buffer: Buffer.from(text) });
    await page.waitForURL(`${url}/d/${slug}`);
    await allRendered(page);
    assert.equal(await page.locator('.chart-card').count(), 2);
  });

  test('is read-only if managed by a file, but can be copied', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    assert.equal(await page.getByRole('link', { name: 'Edit' }).count(), 0);
    await page.getByRole('link', { name: 'Save a copy' }).click();
    await page.getByLabel('Dashboard title').waitFor();
    assert.equal(await page.getByLabel('Dashboard title').inputValue(), 'On-time performance (copy)');
  });
});
