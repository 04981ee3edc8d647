// Three users edit, run and search one notebook on two web servers with shared state, WEIR_URL and
// WEIR_OTHER_URL. WEIR_TOKENS holds their tokens by name. Workers start once the file WEIR_WORKER_GO exists.
// Finally the second server (process WEIR_OTHER_PID) is killed while they type.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { after, before, describe, test } from 'node:test';
import { browserForTests, eventually, screenshot, token, url } from '../browser.mjs';

const slug = 'together';
const other = process.env.WEIR_OTHER_URL;
const tokens = JSON.parse(process.env.WEIR_TOKENS);
const STATEMENT =
  'SELECT a.number AS n, sum((a.number * b.number) % 7) AS k FROM numbers(25000) a, numbers(10000) b GROUP BY 1 ORDER BY 1';

async function call(base, path, { as = token, ...init } = {}) {
  const response = await fetch(`${base}/api/v1/${path}`, {
    ...init,
    headers: { Authorization: `Bearer ${as}`, 'Content-Type': 'application/json' },
  });
  assert.equal(response.ok, true, `${path}: ${response.status}`);
  return response.json();
}

/** A load balancer that forwards to the second server and fails over to the first. */
const balancer = createServer((client) => {
  const lead = ([first, ...rest]) => {
    const server = connect(Number(new URL(first).port), '127.0.0.1');
    let connected = false;
    server.on('connect', () => {
      connected = true;
      client.pipe(server).pipe(client);
    });
    server.on('error', () => (connected || rest.length === 0 ? client.destroy() : lead(rest)));
    client.on('error', () => server.destroy());
  };
  lead([other, url]);
});

describe('three users on two web servers', () => {
  const open = browserForTests();
  before(() => new Promise((ready) => balancer.listen(0, '127.0.0.1', ready)));
  after(() => balancer.close());

  const sent = new Map();
  const travels = [];
  /** Records when a user sent an edit, and its latency to each other user. */
  function time(edit, arrived) {
    const key = edit.toString('base64');
    if (!arrived) sent.set(key, performance.now());
    else if (sent.has(key)) travels.push(performance.now() - sent.get(key));
  }

  /**
   * Opens a page as a user. `edits` collects the sizes of sent updates, and `runs` the received run events.
   */
  async function enter(base, path, as, options) {
    const page = await open(null, { ...options, signedIn: false });
    await page.context().request.post(`${base}/api/v1/session`, { data: { token: as } });
    page.edits = [];
    page.runs = [];
    page.on('websocket', (socket) => {
      socket.on('framesent', ({ payload }) => {
        if (typeof payload === 'string') return;
        page.edits.push(payload.length);
        time(payload, false);
      });
      socket.on('framereceived', ({ payload }) => {
        if (typeof payload !== 'string') time(payload, true);
        const message = typeof payload === 'string' ? JSON.parse(payload) : {};
        if (message.type === 'run') page.runs.push(message.run);
      });
    });
    await page.goto(`${base}${path}`);
    return page;
  }
  const textOf = (page) =>
    page.locator('#notes .cm-line').evaluateAll((lines) =>
      lines.map((line) => {
        const own = line.cloneNode(true);
        for (const caret of own.querySelectorAll('.cm-ySelectionCaret')) caret.remove();
        return own.textContent;
      }),
    );

  test('edit a notebook, run it on a worker, find it, and lose nothing when a server is killed', async () => {
    // The first user creates the notebook and shares it with the role of the other two.
    const ada = await enter(url, '/n', token);
    await ada.getByRole('button', { name: 'New notebook', exact: true }).click();
    await ada.getByLabel('Title', { exact: true }).fill('Together');
    await ada.getByRole('button', { name: 'Create', exact: true }).click();
    await ada.locator('#query').waitFor();
    const { resource } = await call(url, `notebooks/${slug}`);
    resource.spec.cells.unshift({ name: 'notes', type: 'Text', text: 'one\n\ntwo\n\nthree' });
    resource.spec.grants = [{ role: 'writers', privileges: ['Update'] }];
    await call(url, `notebooks/${slug}`, { method: 'PUT', body: JSON.stringify(resource) });
    const front = `http://127.0.0.1:${balancer.address().port}`;
    const ben = await enter(front, `/n/${slug}`, tokens.ben);
    const cleo = await enter(front, `/n/${slug}`, tokens.cleo, { theme: 'dark' });
    const pages = [ada, ben, cleo];
    for (const page of pages) {
      await page.locator('#notes .writable').click();
      await page.locator('#notes .cm-content').waitFor();
    }
    await ada.getByRole('img', { name: /Also here/ }).waitFor();

    // Each user types at the end of a different line, concurrently.
    const write = async (page, line, text) => {
      await page
        .locator('#notes .cm-line')
        .nth(2 * line)
        .click();
      await page.keyboard.press('End');
      await page.keyboard.type(text, { delay: 20 });
    };
    await Promise.all(pages.map((page, i) => write(page, i, ` zeppelin${i} 😀 ภาษาไทย`)));

    // Other users find the notebook by search, also on the other server, but only if it is shared with them.
    const began = performance.now();
    const hits = await eventually(
      () => call(other, 'search?q=zeppelin0', { as: tokens.ben }),
      (found) => found.length > 0,
    );
    console.log(
      `found at the other server ${Math.round(performance.now() - began)} ms after the last letter`,
    );
    travels.sort((a, b) => a - b);
    const travel = (share) => Math.round(travels[Math.floor(travels.length * share)]);
    console.log(
      `an edit took ${travel(0.5)} ms to others, 95 of 100 at most ${travel(0.95)} ms, of ${travels.length}`,
    );
    assert.equal(hits[0].slug, slug);
    for (const base of [url, other]) {
      assert.deepEqual(await call(base, 'search?q=zeppelin0', { as: tokens.eve }), []);
    }
    const largest = Math.max(...pages.flatMap(({ edits }) => edits));
    assert.ok(largest < 1000, `an edit has ${largest} bytes`);
    await screenshot(ada, 'together-light');
    await screenshot(cleo, 'together-dark');

    // One user runs a cell in the background while no worker is running yet.
    await ada.locator('#query .writable').click();
    await ada.locator('#query .cm-content').fill(STATEMENT);
    await ada.getByRole('button', { name: 'Menu of query' }).click();
    await ada.getByRole('menuitem', { name: 'Run in the background' }).click();
    await ada.locator('#query').getByText('Waiting for a worker').waitFor();
    const [{ query, state }] = await call(other, `notebooks/${slug}/background`);
    assert.equal(state, 'QUEUED');
    assert.equal((await call(other, `queries/${query}`)).state, 'QUEUED');
    // The run can begin and end between two polls of a locator.
    await ben.locator('#query').evaluate((cell) => {
      new MutationObserver(() => {
        // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
        window.sawRun ||= cell.innerText.includes('Started by admin');
      }).observe(cell, { subtree: true, childList: true, characterData: true });
    });
    writeFileSync(process.env.WEIR_WORKER_GO, '');

    // All users see the run, and then its result.
    await ben.waitForFunction(() => window.sawRun);
    await screenshot(ben, 'notebook-background-light');
    for (const page of pages) await page.locator('#query').getByRole('columnheader', { name: 'k' }).waitFor();
    await ada.getByRole('button', { name: 'All 25,000' }).waitFor();
    const states = ben.runs.map((run) => run.state);
    assert.deepEqual([states[0], states.at(-1)], ['RUNNING', 'SUCCEEDED']);
    const { origin } = await call(other, `queries/${query}`);
    assert.equal(origin.part, `${slug}/query`);
    const { rows, rowCount } = await call(other, `queries/${query}/rows?offset=24999&limit=9`);
    assert.deepEqual([rowCount, rows.length, Number(rows[0][0])], [25_000, 1, 24_999]);

    // The users keep typing while a server is killed.
    await ada.locator('#notes .writable').click();
    await write(ada, 0, '');
    const more = Promise.all(pages.map((page) => page.keyboard.type(' and more', { delay: 40 })));
    process.kill(Number(process.env.WEIR_OTHER_PID), 'SIGKILL');
    await more;

    const wanted = ['one', '', 'two', '', 'three'].map(
      (word, i) => word && `${word} zeppelin${i / 2} 😀 ภาษาไทย and more`,
    );
    for (const page of pages) {
      await eventually(
        () => textOf(page),
        (lines) => lines.join('\n') === wanted.join('\n'),
      );
    }
    await eventually(
      () => call(url, `notebooks/${slug}`),
      ({ resource }) => resource.spec.cells[0].text === wanted.join('\n'),
    );
  });
});
