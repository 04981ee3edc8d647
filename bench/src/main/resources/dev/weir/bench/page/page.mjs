// Opens a page in a signed-in browser with an empty cache and prints the load measurements as JSON.
// Arguments: the URL, the number of charts, and the height of the viewport in screens.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const { chromium } = createRequire(join(process.env.WEIR_PLAYWRIGHT, 'package.json'))('playwright-core');
const url = new URL(process.argv[2]);
const [chartCount, screens] = process.argv.slice(3).map(Number);
const browser = await chromium.launch({
  executablePath: process.env.WEIR_BROWSER,
  args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-sync',
    '--disable-background-networking', '--disable-component-update'],
});

// Waits up to five seconds until the browser has finished starting, which would otherwise count as the page's time.
async function awaitIdle() {
  const session = await browser.newBrowserCDPSession();
  let before = 0;
  for (let poll = 0; poll < 25; poll++) {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    const seconds = processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
    if (poll > 0 && seconds - before <= 0.02) return;
    before = seconds;
    await setTimeout(200);
  }
}

try {
  const context = await browser.newContext({ viewport: { width: 1440, height: 1600 * screens }, locale: 'en-US' });
  // Create the session without loading a page, so that the browser cache stays empty.
  const session = await context.request.post(new URL('/api/v1/session', url).href, {
    data: { token: process.env.WEIR_TOKEN },
  });
  if (!session.ok()) throw new Error(`sign-in failed with HTTP status ${session.status()}`);
  const page = await context.newPage();
  const network = await context.newCDPSession(page);
  await network.send('Network.enable');
  const scripts = new Set();
  let requests = 0;
  let scriptBytes = 0;
  network.on('Network.requestWillBeSent', (event) => {
    if (!event.request.url.startsWith('data:')) requests++;
    if (event.type === 'Script') scripts.add(event.requestId);
  });
  network.on('Network.responseReceived', (event) => {
    if (event.type === 'Script') scripts.add(event.requestId);
  });
  network.on('Network.loadingFinished', (event) => {
    if (scripts.has(event.requestId)) scriptBytes += event.encodedDataLength;
  });
  await awaitIdle();
  await page.goto(url.href, { waitUntil: 'commit' });
  // A chart is complete once its query has returned (data-cache) and, if it is graphical, it has been
  // rendered (data-drawn). A chart whose code is still loading has no picture yet, so the page must also remain
  // unchanged for a while; the result is the time of the last change.
  const seen = await page.waitForFunction((expected) => {
    const charts = [...document.querySelectorAll('[data-chart]')];
    const answered = charts.length === expected && charts.every((chart) => chart.dataset.cache !== undefined);
    const pictures = [...document.querySelectorAll('[data-chart] .chart')];
    const drawn = pictures.every((picture) => picture.dataset.drawn && picture.dataset.drawn !== 'false');
    const parts = document.querySelectorAll('[data-chart] :is(.chart, canvas, tr, [role=row])').length;
    const now = performance.now();
    if (!answered || !drawn) window.complete = undefined;
    else if (window.complete?.parts !== parts) window.complete = { parts, millis: now, frames: 0 };
    else if (++window.complete.frames > 10 && now - window.complete.millis > 300) return window.complete.millis;
    return false;
  }, chartCount, { polling: 'raf', timeout: 120_000 });
  const nanos = Math.round((await seen.jsonValue()) * 1e6);
  const charts = await page.$$eval('[data-chart]', (elements) => elements.map((chart) => ({
    name: chart.dataset.chart,
    text: chart.textContent,
    visible: chart.getBoundingClientRect().bottom <= window.innerHeight,
  })));
  const hidden = charts.find((chart) => !chart.visible);
  if (hidden) throw new Error(`chart ${hidden.name} is outside the viewport`);
  const texts = Object.fromEntries(charts.map((chart) => [chart.name, chart.text]));
  console.log(JSON.stringify({ nanos, scriptBytes, requests, texts }));
} finally {
  await browser.close();
}
