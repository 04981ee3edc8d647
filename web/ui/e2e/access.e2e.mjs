import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { allRendered, browserForTests, resize, screenshot, settled } from './browser.mjs';

const AXE = readFileSync(new URL('../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
const SQL = encodeURIComponent('SELECT origin, count(*) AS flights FROM flights GROUP BY 1');

const PAGES = {
  login: { path: '/login', signedIn: false, ready: (page) => page.getByRole('heading').waitFor() },
  home: { path: '/', ready: (page) => page.getByRole('heading', { name: 'Recent' }).waitFor() },
  dashboards: { path: '/d', ready: (page) => page.getByRole('table').waitFor() },
  dashboard: { path: '/d/on-time?f.origin=ORD', ready: allRendered },
  builder: {
    path: '/explore?table=flights',
    ready: (page) => page.locator('.builder-preview .chart[data-drawn="true"]').waitFor(),
  },
  editor: {
    path: '/new?copy=on-time',
    ready: (page) => page.locator('.edit-card .chart[data-drawn="true"]').first().waitFor(),
  },
  notebook: { path: '/n/evening-delays', ready: (page) => page.getByRole('article').first().waitFor() },
  reports: { path: '/reports', ready: (page) => page.getByRole('heading', { name: 'Reports' }).waitFor() },
  console: {
    path: `/sql/new?sql=${SQL}`,
    ready: async (page) => {
      await page.locator('.cm-content').click();
      await page.keyboard.press('Control+Enter');
      await page.locator('.ag-cell').first().waitFor();
    },
  },
  catalog: { path: '/catalog/default/flights', ready: (page) => page.getByText('At a glance').waitFor() },
  activity: { path: '/activity/queries', ready: (page) => page.getByRole('table').waitFor() },
};

const EVERYTHING = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Returns the serious axe violations of the given rules, with their locations. */
async function findings(page, rules = EVERYTHING) {
  await page.evaluate(AXE);
  await settled(page);
  // Without resultTypes, axe also works out a selector for every element that passes.
  const { violations } = await page.evaluate(
    (runOnly) => window.axe.run(document, { runOnly, resultTypes: ['violations'] }),
    rules,
  );
  return violations
    .filter((v) => v.impact === 'serious' || v.impact === 'critical')
    .flatMap((v) =>
      v.nodes.map(
        (node) => `${v.id}: ${node.target.join(' ')} ${node.failureSummary?.split('\n')[1]?.trim()}`,
      ),
    );
}

const PHONE = { width: 320, height: 640 };
/** A 1440 px screen at 200 % zoom. */
const ZOOMED = { width: 720, height: 450 };
const DESK = { width: 1440, height: 900 };

describe('accessibility', () => {
  const open = browserForTests();

  for (const [name, { path, ready, signedIn = true }] of Object.entries(PAGES)) {
    test(`${name}: has no horizontal overflow and no serious axe violations in either theme`, async () => {
      const page = await open(path, { ...PHONE, signedIn });
      await ready(page);
      for (const size of [PHONE, ZOOMED]) {
        await resize(page, size);
        await screenshot(page, `${name}-${size.width}`);
        const wide = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
        assert.ok(wide <= 0, `${wide} px too wide at ${size.width} px`);
      }
      await resize(page, DESK);
      await screenshot(page, `${name}-light`);
      assert.deepEqual(await findings(page), []);
      // The dark theme changes only colors, so check only the color rules.
      await page.emulateMedia({ colorScheme: 'dark' });
      await page.locator('html.dark').waitFor();
      await screenshot(page, `${name}-dark`);
      assert.deepEqual(await findings(page, ['color-contrast', 'link-in-text-block']), [], 'dark');
      if (signedIn) {
        await page.setViewportSize(PHONE);
        await page.getByRole('button', { name: 'Open menu' }).click();
        await page.getByRole('dialog').getByRole('link', { name: 'Home' }).click();
        await page.getByRole('heading', { name: 'Home' }).waitFor();
      }
    });
  }

  test('an open filter has no serious axe violations', async () => {
    const page = await open('/d/on-time');
    await allRendered(page);
    await page.getByRole('button', { name: /^Departure/ }).click();
    await page.getByLabel('Departure: start date').waitFor();
    assert.deepEqual(await findings(page), []);
  });

  test('nothing is animated with reduced motion', async () => {
    const page = await open('/d/on-time');
    const moving = await page.evaluate(() => document.getAnimations().length);
    assert.equal(moving, 0);
  });
});
