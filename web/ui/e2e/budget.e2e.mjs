import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { allRendered, browserForTests, url } from './browser.mjs';

const SCRIPT_BYTES_MAX = 800_000;
const REQUESTS_MAX = 25;

describe('load budget of a dashboard with a cold cache', () => {
  const open = browserForTests();

  test('stays within the request and script size limits', async () => {
    const page = await open(null);
    const requests = [];
    page.on('requestfinished', (request) => requests.push(request));
    await page.goto(`${url}/d/on-time`);
    await allRendered(page);
    const rendered = await page.evaluate(() => performance.now());
    const sizes = await Promise.all(
      requests.map(async (request) => ({
        type: request.resourceType(),
        bytes: (await request.sizes()).responseBodySize,
      })),
    );
    const script = sizes.filter((s) => s.type === 'script').reduce((sum, s) => sum + s.bytes, 0);
    // Log the time without asserting it, because it depends on the machine's load.
    console.log(
      `${requests.length} requests, ${Math.round(script / 1000)} kB of script, all rendered ${Math.round(rendered)} ms after navigation`,
    );
    assert.ok(
      requests.length <= REQUESTS_MAX,
      `${requests.length} requests: ${requests.map((r) => r.url()).join(' ')}`,
    );
    assert.ok(script <= SCRIPT_BYTES_MAX, `${script} bytes of script`);
  });
});
