import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { describe, test } from 'node:test';
import { browserForTests, screenshot, token, url } from './browser.mjs';

const headers = { Authorization: `Bearer ${token}` };

/** Serves a third-party site on a local port. */
async function otherSite(html) {
  const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html()));
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  return { address: `http://127.0.0.1:${server.address().port}`, close: () => server.close() };
}

describe('an embedded dashboard', () => {
  const open = browserForTests();

  test('is shown only by the allowed sites', async () => {
    const page = await open(null, { signedIn: false });
    const role = { members: [], grants: [{ object: '*', privileges: ['SELECT'] }] };
    await page.request.put(`${url}/api/v1/roles/guests`, { headers, data: role });
    let frame = '';
    const site = await otherSite(
      () => `<!doctype html><iframe src="${frame}" width="1200" height="800"></iframe>`,
    );
    const stranger = await otherSite(() => `<!doctype html><iframe src="${frame}"></iframe>`);
    const guests = `${url}/api/v1/dashboards/on-time/guests`;
    try {
      const response = await page.request.post(guests, {
        headers,
        data: { role: 'guests', sites: [site.address], lifetimeSeconds: 600 },
      });
      // The server's configured URL may differ from the URL that the test uses.
      frame = url + new URL((await response.json()).url).pathname;

      await page.goto(site.address);
      const inner = page.frameLocator('iframe');
      await inner.locator('.chart[data-drawn="true"]').first().waitFor();
      await screenshot(page, 'embedded-light');
      assert.equal(await inner.getByRole('link').count(), 0);

      await page.goto(stranger.address);
      await page.waitForLoadState('networkidle');
      assert.equal(await inner.locator('.chart').count(), 0);
    } finally {
      await page.request.delete(guests, { headers });
      await page.request.delete(`${url}/api/v1/roles/guests`, { headers });
      site.close();
      stranger.close();
    }
  });
});
