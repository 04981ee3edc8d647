// Drives a real Chromium against the running Weir at WEIR_URL, authenticated with WEIR_TOKEN.
import { mkdirSync } from 'node:fs';
import { after, afterEach, before } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { chromium } from 'playwright-core';

export const url = (process.env.WEIR_URL ?? 'http://127.0.0.1:7400').replace(/\/$/, '');
export const token = process.env.WEIR_TOKEN ?? '';

const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

const TIMEOUT_MILLIS = 120_000;

/** Running browsers by launch options. They are closed after the last test. */
const browsers = new Map();
after(() => Promise.all([...browsers.values()].map((browser) => browser.close())));

/**
 * Provides a browser to a suite, shared among suites with the same options. Returns a function that opens
 * pages, which are closed when the test ends. `flags` are additional Chromium options, and `home` is the home
 * directory with its certificate database.
 */
export function browserForTests({ flags = [], home = process.env.HOME } = {}) {
  let browser;
  before(async () => {
    const wanted = JSON.stringify([flags, home]);
    if (!browsers.has(wanted)) {
      const started = await chromium.launch({
        executablePath: process.env.WEIR_CHROMIUM ?? '/usr/bin/chromium',
        args: [...FLAGS, ...flags],
        env: { ...process.env, HOME: home },
      });
      browsers.set(wanted, started);
    }
    browser = browsers.get(wanted);
  });
  afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));

  /**
   * Opens `path` (a blank page if null) in a fresh profile, signed in unless `signedIn` is false. Page errors
   * are collected in `page.problems`.
   */
  return async function open(
    path,
    { theme = 'light', width = 1440, height = 900, signedIn = true, ...options } = {},
  ) {
    const context = await browser.newContext({
      viewport: { width, height },
      colorScheme: theme,
      locale: 'en-GB',
      timezoneId: 'Europe/Berlin',
      // Without a GPU, every animation frame takes CPU time from the tests.
      reducedMotion: 'reduce',
      ...options,
    });
    if (signedIn) await context.request.post(`${url}/api/v1/session`, { data: { token } });
    // A generous timeout, so that a slow machine does not fail tests.
    context.setDefaultTimeout(TIMEOUT_MILLIS);
    const page = await context.newPage();
    page.problems = [];
    page.on('pageerror', (error) => page.problems.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') page.problems.push(message.text());
    });
    if (path !== null) await page.goto(url + path);
    return page;
  };
}

/** Calls `read` until `isWanted` accepts its value, and returns that. After the timeout it fails with the last value. */
export async function eventually(read, isWanted) {
  const end = performance.now() + TIMEOUT_MILLIS;
  for (;;) {
    const value = await read();
    if (isWanted(value)) return value;
    if (performance.now() > end)
      throw new Error(`${isWanted} never held; last value: ${JSON.stringify(value)}`);
    await setTimeout(100);
  }
}

/** Presses the keys of a shortcut such as `g d`, with one timestamp, so that no delay can separate them. */
export async function pressSequence(page, ...keys) {
  const session = await page.context().newCDPSession(page);
  const timestamp = Date.now() / 1000;
  for (const key of keys)
    for (const type of ['keyDown', 'keyUp'])
      await session.send('Input.dispatchKeyEvent', { type, key, timestamp });
  await session.detach();
}

/** Locates an option of the editor's completion list. The list of an earlier keystroke stays visible, but disabled. */
export const completion = (page, hasText) =>
  page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) li', { hasText }).first();

/** Resizes the viewport, and waits for the frame in which the page's observers see the new size. */
export async function resize(page, size) {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
}

/** Waits until the page shows no loading state. */
export const settled = (page) =>
  page.locator('[aria-busy="true"], .skeleton').first().waitFor({ state: 'detached' });

const SCREENS = new URL('./screens/', import.meta.url).pathname;

/** Saves a screenshot if `WEIR_SCREENS` is set. */
export async function screenshot(page, name) {
  if (!process.env.WEIR_SCREENS) return;
  mkdirSync(SCREENS, { recursive: true });
  await page.screenshot({ path: `${SCREENS}${name}.png` });
}

/** Waits until every chart of the dashboard has loaded and rendered. */
export async function allRendered(page) {
  await page.waitForFunction(() => {
    const cards = [...document.querySelectorAll('.chart-card')];
    const charts = [...document.querySelectorAll('.chart-card .chart')];
    return (
      cards.length > 0 &&
      cards.every((card) => card.dataset.cache && card.getAttribute('aria-busy') === 'false') &&
      charts.every((chart) => chart.dataset.drawn === 'true')
    );
  });
}
