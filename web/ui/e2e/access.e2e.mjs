import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, resize, screenshot } from './browser.mjs';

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

/** The pages on which other tests run axe. */
const CHECKED_ELSEWHERE = ['home', 'builder', 'console', 'activity'];
/** A 1440 px screen at 200 % zoom. */
const ZOOMED = { width: 720, height: 450 };

describe('accessibility', () => {
  const open = browserForTests();

  for (const [name, { path, ready, signedIn = true }] of Object.entries(PAGES)) {
    test(`${name}: is accessible, and has no horizontal overflow at 200 % zoom`, async () => {
      const page = await open(path, { signedIn });
      await ready(page);
      if (!CHECKED_ELSEWHERE.includes(name)) await checkAccessibility(page, name);
      await resize(page, ZOOMED);
      await screenshot(page, `${name}-zoomed`);
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      assert.ok(wide <= 0, `${wide} px too wide at 200 %`);
    });
  }

  test('a phone gets a menu, and no animation with reduced motion', async () => {
    const page = await open('/d/on-time', { width: 320, height: 640 });
    assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
    await page.getByRole('button', { name: 'Open menu' }).click();
    await page.getByRole('dialog').getByRole('link', { name: 'Home' }).click();
    await page.getByRole('heading', { name: 'Home' }).waitFor();
  });
});
