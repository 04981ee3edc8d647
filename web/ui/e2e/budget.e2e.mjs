import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { brotli } from '../scripts/brotli.mjs';
import { allRendered, browserForTests, url } from './browser.mjs';

const SCRIPT_BYTES_MAX = 400_000;
const REQUESTS_MAX = 25;

/** The size of a script as the build compresses it. A development server sends it uncompressed. */
const compressedSize = async (request) => brotli(await (await request.response()).body()).length;

describe('load budget of a dashboard with a cold cache', () => {
  const open = browserForTests();

  test('stays within the request and script size limits', async () => {
    const page = await open(null);
    const requests = [];
    page.on('requestfinished', (request) => requests.push(request));
    await page.goto(`${url}/d/on-time`);
    await allRendered(page);
    const rendered = await page.evaluate(() => performance.now());
    const scripts = requests.filter((request) => request.resourceType() === 'script');
    const sizes = await Promise.all(scripts.map(compressedSize));
    const script = sizes.reduce((sum, bytes) => sum + bytes, 0);
    // Log the time without asserting it, because it depends on the machine's load.
    console.log(
      `${requests.length} requests, ${Math.round(script / 1000)} kB of script, all rendered ${Math.round(rendered)} ms after navigation`,
    );
    assert.ok(
      requests.length <= REQUESTS_MAX,
      `${requests.length} requests: ${requests.map((r) => r.url()).join(' ')}`,
    );
    assert.ok(
      script <= SCRIPT_BYTES_MAX,
      `${script} bytes of script: ${scripts.map((request, i) => `${request.url()} ${sizes[i]}`).join(', ')}`,
    );
  });
});
