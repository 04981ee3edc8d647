import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { allRendered, browserForTests, pressSequence, screenshot, url } from './browser.mjs';

const focused = (page) =>
  page.evaluate(
    () => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent ?? '',
  );

describe('keyboard only', () => {
  const open = browserForTests();

  test('navigates to every section with shortcuts, and to a column with the command palette', async () => {
    const page = await open('/');
    await page.getByRole('heading', { name: 'Home' }).waitFor();
    for (const [character, path] of [
      ['d', '/d'],
      ['n', '/n'],
      ['c', '/catalog'],
      ['a', '/activity/queries'],
      ['h', '/'],
    ]) {
      await pressSequence(page, 'g', character);
      await page.waitForURL(url + path);
    }
    await page.keyboard.press('[');
    await page.getByRole('button', { name: 'Expand the sidebar' }).waitFor();
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard' }).waitFor();
    await screenshot(page, 'keys-light');
    await page.keyboard.press('Escape');
    await page.getByRole('dialog', { name: 'Keyboard' }).waitFor({ state: 'detached' });

    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill('delay');
    await page.getByRole('option', { name: /delay/ }).first().waitFor();
    await screenshot(page, 'palette-light');
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/catalog\/default\/flights/);
  });

  test('opens, filters and navigates a dashboard', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    await page.keyboard.press('Tab');
    assert.equal(await focused(page), 'Skip to content');
    await page.keyboard.press('Enter');
    await page.keyboard.press('f');
    assert.match(await focused(page), /Departure/);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('checkbox').first().waitFor();
    assert.equal(await focused(page), 'Search Origin');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await page.waitForURL(/f\.origin=/);
    await page.keyboard.press('Escape');
    assert.match(await focused(page), /Origin/);

    await page.locator('[data-chart="late-by-origin"] .chart').focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    const before = page.url();
    await page.keyboard.press('Enter');
    await page.waitForURL((now) => now.href !== before);
  });

  test('operates the console without a mouse', async () => {
    const page = await open('/sql/new?sql=SELECT%201%20AS%20one');
    await page.locator('.cm-content').waitFor();
    await page.keyboard.press('Control+Enter');
    await page.locator('.ag-cell', { hasText: '1' }).first().waitFor();
    await page.keyboard.press('Control+m');
    await page.keyboard.press('Tab');
    assert.ok(
      !(await page.evaluate(() => document.activeElement?.closest('.cm-editor'))),
      'Tab leaves the editor after Ctrl+M',
    );
    await page.keyboard.press('/');
    assert.equal(await focused(page), 'Find a table or column');
    const flights = page.locator('[data-node="default.flights"]');
    // Tables of other tests may precede it.
    const position = await flights.evaluate((node) => [...node.parentElement.children].indexOf(node));
    await page.keyboard.press('Tab');
    for (let i = 0; i < position; i++) await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowRight');
    await page.getByRole('treeitem', { name: /^delay/, level: 3 }).waitFor();
  });
});
