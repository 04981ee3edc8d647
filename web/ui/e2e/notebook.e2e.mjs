import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import {
  browserForTests,
  completion,
  eventually,
  pressSequence,
  screenshot,
  token,
  url,
} from './browser.mjs';

const title = `Written in the browser ${Date.now()}`;
const slug = title.toLowerCase().replaceAll(' ', '-');
const api = (path, init = {}) =>
  fetch(`${url}/api/v1/notebooks/${path}`, {
    ...init,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json', ...init.headers },
  });

const cell = (page, name) => page.getByRole('article', { name, exact: true });
const button = (place, name) => place.getByRole('button', { name, exact: true });
const last = (page) => page.locator('.add-cell.last');
const names = (page) => page.locator('article').evaluateAll((all) => all.map((item) => item.id));
const saved = (test) =>
  eventually(
    async () => (await (await api(slug)).json()).resource,
    ({ spec }) => test(spec),
  );

async function write(page, name, text) {
  await cell(page, name).locator('.writable').click();
  await cell(page, name).locator('.cm-content').fill(text);
}

describe('a notebook edited in the browser', () => {
  const open = browserForTests();
  after(() => api(slug, { method: 'DELETE' }));

  test('is saved as it is typed, and a cell reads another by its name', async () => {
    const page = await open('/n');
    await button(page, 'New notebook').click();
    await page.getByLabel('Title', { exact: true }).fill(title);
    await button(page, 'Create').click();
    await page.waitForURL(`${url}/n/${slug}`);

    await write(page, 'query', 'SELECT origin, count(*) AS flights FROM flights GROUP BY 1');
    await page.keyboard.press('Control+Enter');
    await cell(page, 'query').getByRole('cell', { name: 'ORD' }).waitFor();
    await page.getByLabel('Name of query').fill('by airport');
    await page.keyboard.press('Enter');
    await cell(page, 'by-airport').getByRole('cell', { name: 'ORD' }).waitFor();
    assert.equal(await page.locator('input:focus').inputValue(), 'by-airport');
    assert.equal(await cell(page, 'by-airport').locator('.cm-line').count(), 1);

    await button(last(page), 'SQL').click();
    await cell(page, 'query').locator('.cm-content').waitFor();
    assert.equal(await cell(page, 'query').locator('.cell-result').count(), 0);
    await cell(page, 'query').locator('.cm-content').fill('SELECT sum(flights) AS n FROM by_airport');
    await page.keyboard.press('Control+Enter');
    await cell(page, 'query').getByRole('cell', { name: '3,000,000' }).waitFor();

    await button(last(page), 'Chart').click();
    const dialog = page.getByRole('dialog', { name: 'Chart' });
    await dialog.getByLabel('Cell').selectOption('by-airport');
    await dialog.getByLabel('Chart title').fill('Flights by airport');
    await dialog.locator('.chart[data-drawn="true"]').waitFor();
    await screenshot(page, 'notebook-chart-light');
    await button(dialog, 'Add chart').click();
    await cell(page, 'Flights by airport').locator('.chart[data-drawn="true"]').waitFor();

    await button(last(page), 'Text').click();
    await page.keyboard.type('## Where they start');
    await page.keyboard.press('Escape');
    await page.getByRole('heading', { name: 'Where they start' }).waitFor();
    await button(last(page), 'Parameter').click();
    await page.getByRole('textbox', { name: '$value_1' }).waitFor();

    // A result is marked as out of date when its SQL changes.
    await write(
      page,
      'by-airport',
      'SELECT origin, count(*) AS flights FROM flights WHERE delay > 15 GROUP BY 1',
    );
    await cell(page, 'query').getByText('out of date').waitFor();
    await screenshot(page, 'notebook-edit-light');
    const { spec } = await saved((now) => now.cells[0].sql.includes('delay > 15') && now.cells.length === 4);
    assert.deepEqual(
      spec.cells.map((item) => item.type),
      ['Query', 'Query', 'Chart', 'Text'],
    );
    assert.deepEqual(page.problems, []);
  });

  test('retains its results, and its cells move by mouse and keyboard', async () => {
    const page = await open(`/n/${slug}`, { theme: 'dark' });
    await cell(page, 'query').getByRole('cell', { name: '3,000,000' }).waitFor();
    // The cells are read-only until the editing session has connected.
    await page.getByLabel('Notebook title').waitFor();
    const [first, second, chart, textCell] = await names(page);
    await cell(page, second).focus();
    await page.keyboard.press('Alt+ArrowUp');
    await page.waitForFunction((id) => document.querySelector('article').id === id, second);
    // The drag starts with the first move, before the page scrolls to the drop target.
    const grip = page.locator(`#${textCell} .grip`);
    await grip.hover();
    await page.mouse.down();
    await grip.hover({ position: { x: 4, y: 4 } });
    await page.locator(`#${second}`).hover({ position: { x: 240, y: 8 } });
    await page.locator(`#${second}`).hover({ position: { x: 240, y: 4 } });
    await page.mouse.up();
    await page.waitForFunction((id) => document.querySelector('article').id === id, textCell);
    assert.deepEqual(await names(page), [textCell, second, first, chart]);
    await screenshot(page, 'notebook-edit-dark');

    // Removing a query also removes its chart, and undo restores both.
    await cell(page, first).focus();
    await pressSequence(page, 'd', 'd');
    await cell(page, 'Flights by airport').waitFor({ state: 'detached' });
    await page.getByText(/Removed by-airport and 1/).waitFor();
    await button(page.locator('.toast'), 'Undo').click();
    await cell(page, 'Flights by airport').waitFor();
    assert.deepEqual(await names(page), [textCell, second, first, chart]);
    await saved((now) => now.cells.length === 4 && now.cells[0].name === textCell);
  });

  test('is found by a fuzzy search of its content', async () => {
    const page = await open('/');
    await page.getByRole('main').waitFor();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill('whre they strat');
    const found = page
      .getByRole('option', { name: new RegExp(`^where they start|in ${title}`, 'i') })
      .first();
    await found.waitFor();
    await screenshot(page, 'search-light');
    await found.click();
    await page.waitForURL(new RegExp(`/n/${slug}#`));
    await page.locator('article:focus').getByRole('heading', { name: 'Where they start' }).waitFor();
    assert.deepEqual(page.problems, []);
  });

  test('merges concurrent edits of two users', async () => {
    const page = await open(`/n/${slug}`);
    await write(page, 'query', 'SELECT 1 AS mine');
    const theirs = await saved((now) => now.cells.some((item) => item.sql === 'SELECT 1 AS mine'));
    theirs.spec.cells.find((item) => item.name === 'query').sql = 'SELECT 1 AS mine, 2 AS theirs';
    theirs.spec.cells.push({ name: 'new', type: 'Text', text: 'By another user' });
    assert.equal((await api(slug, { method: 'PUT', body: JSON.stringify(theirs) })).status, 200);
    await page.keyboard.press('Home');
    await page.keyboard.type('-- me ');
    await page.getByText('By another user').waitFor();
    await saved((now) => now.cells.some((item) => item.sql === '-- me SELECT 1 AS mine, 2 AS theirs'));
    await page.getByRole('textbox', { name: /^SQL of query/ }).fill('x'.repeat(200_000));
    const refusal = page.getByText(/Change rejected: a cell is limited to 100,000/);
    await refusal.waitFor();
    await page.keyboard.press('End');
    await page.keyboard.press('Home');
    assert.ok(await refusal.isVisible(), 'the refusal went when the cursor moved');
  });

  test('shows each keystroke and its author to all collaborators', async () => {
    const pages = [await open(`/n/${slug}`), await open(`/n/${slug}`, { theme: 'dark' })];
    for (const page of pages) {
      await cell(page, 'query').locator('.writable').click();
      await cell(page, 'query').locator('.cm-content').waitFor();
    }
    const [item, other] = pages;
    await item.keyboard.press('Control+End');
    await item.keyboard.type(' -- by one');
    await cell(other, 'query').getByText('-- by one').waitFor();
    await other.keyboard.press('Control+Home');
    await other.keyboard.type('-- by the other\n');
    await cell(item, 'query').getByText('-- by the other').waitFor();
    await item.getByRole('img', { name: /^Also here/ }).waitFor();
    await screenshot(item, 'notebook-together-light');
    await screenshot(other, 'notebook-together-dark');
    // Undo reverts only this page's edits.
    await item.keyboard.press('Control+z');
    await cell(other, 'query').getByText('-- by one').waitFor({ state: 'detached' });
    await cell(other, 'query').getByText('-- by the other').waitFor();
    for (const page of pages) assert.deepEqual(page.problems, []);
  });

  test('has comment threads on its cells', async () => {
    const page = await open(`/n/${slug}`);
    await page.getByLabel('Notebook title').waitFor();
    await button(page, 'Comment on query').click();
    await page.keyboard.type('Is that all, @adm');
    await button(page.getByRole('list', { name: 'Users' }), 'admin').waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.type('?');
    await button(page, 'Comment').click();
    await page.locator('.comment-text', { hasText: 'Is that all, @admin ?' }).waitFor();
    await screenshot(page, 'notebook-comments-light');
    await button(page, 'Resolve').click();
    await button(page, 'Show 1 resolved').waitFor();
    await button(page, 'Notebook menu').click();
    await page.getByRole('menuitem', { name: 'Versions' }).click();
    await page
      .getByRole('dialog', { name: 'Versions' })
      .getByRole('button', { name: /(just now|min ago).* current$/ })
      .waitFor();
    await screenshot(page, 'notebook-versions-light');
    assert.deepEqual(page.problems, []);
  });

  test('is imported from Jupyter without running its outputs', async () => {
    const page = await open('/n');
    const file = {
      nbformat: 4,
      metadata: { title },
      cells: [
        { cell_type: 'markdown', source: '# Hi <img src=x onerror="document.title=1">' },
        {
          cell_type: 'code',
          source: '%%sql\nSELECT 41 + 1 AS answer',
          outputs: [
            { output_type: 'display_data', data: { 'text/html': '<script>document.title=1</script>' } },
          ],
        },
      ],
    };
    await page.getByLabel('Notebook file').setInputFiles({
      name: 'it.ipynb',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(file)),
    });
    await page.waitForURL(`${url}/n/${slug}-2`);
    await page.getByLabel('Notebook title').waitFor();
    await button(page, 'Run all').click();
    await page.getByRole('cell', { name: '42' }).waitFor();
    assert.equal(await page.title(), `${title} · Weir`);
    await button(page, 'Notebook menu').click();
    await page.getByRole('menuitem', { name: 'Move to trash' }).click();
    await page.waitForURL(`${url}/n`);
    assert.equal((await api(`${slug}-2`)).status, 404);
  });

  test('is read-only if managed by a file, but can be copied', async () => {
    const page = await open('/n/evening-delays');
    await page.getByText('read-only, managed externally').waitFor();
    assert.equal(await page.locator('.add-cell').count(), 0);
    await button(page, 'Save a copy').click();
    await page.waitForURL(/why-are-evenings-late-copy/);
    await page.getByLabel('Notebook title').waitFor();
    await api(new URL(page.url()).pathname.split('/').at(-1), { method: 'DELETE' });
  });
});

describe('a notebook for exploring', () => {
  const open = browserForTests();
  const name = `exploring-${Date.now()}`;
  const choose = async (page, menu, item) => {
    await button(page, menu).click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  after(async () => {
    for (const each of [name, `${name}-copy`]) await api(each, { method: 'DELETE' });
    const queries = await (await api('../saved-queries')).json();
    for (const { id } of queries.filter((query) => query.title.includes(name)))
      await api(`../saved-queries/${id}`, { method: 'DELETE' });
  });

  test('browses tables, completes values, summarizes all rows and reruns what is out of date', async () => {
    const spec = {
      title: name,
      warehouseRef: { name: 'local' },
      cells: [{ name: 'query', type: 'Query', sql: '\n' }],
    };
    const resource = { apiVersion: 'weir.dev/v1alpha1', kind: 'Notebook', metadata: { name }, spec };
    assert.equal((await api(name, { method: 'PUT', body: JSON.stringify(resource) })).status, 200);
    const page = await open(`/n/${name}`);
    await page.getByLabel('Notebook title').waitFor();
    await page.getByLabel('Find a table or column').fill('dista');
    await page
      .getByRole('treeitem', { name: /^distance/ })
      .first()
      .waitFor();
    const flights = page.locator('[data-node="default.flights"]');
    await flights.hover();
    await flights.getByRole('button', { name: /^Insert a query/ }).click();
    const editor = cell(page, 'query').locator('.cm-content');
    await editor.getByText('LIMIT').waitFor();

    await editor.fill('SELECT f.date, f.delay FROM flights f WHERE f.delay >= $least AND f.origin IN ');
    const lookup = page.waitForRequest((request) => request.postData()?.includes('GROUP BY v') ?? false);
    await page.keyboard.type("('sf");
    assert.equal((await lookup).postDataJSON().onlyIfRunning, true, 'completion resumes no cluster');
    await completion(page, /^SFO[\d,]+ rows$/).click();
    assert.match(await editor.innerText(), /origin IN \('SFO'\)$/);
    await button(page, 'Add the parameter $least').click();
    await page.locator('[data-parameter="least"] input:focus').fill('0');
    await cell(page, 'query').locator('.cell-result').waitFor();

    // The cell displays 2,000 rows, but its chart counts all of them.
    const count = async (least) => {
      const query = {
        table: 'flights',
        measures: [{ aggregate: 'Count' }],
        filters: [
          { field: 'origin', operator: 'In', values: ['SFO'] },
          { field: 'delay', operator: 'Range', min: String(least) },
        ],
      };
      const response = await api('../structured-queries/data', {
        method: 'POST',
        body: JSON.stringify({ query }),
      });
      return (await response.json()).rows[0][0];
    };
    const charted = async () => {
      const [result] = await (await api(`${name}/results?cell=chart`)).json();
      return result?.rows.reduce((sum, row) => sum + row[1], 0);
    };
    await button(last(page), 'Chart').click();
    const dialog = page.getByRole('dialog', { name: 'Chart' });
    await dialog.getByRole('region', { name: 'Preview' }).locator('.chart[data-drawn="true"]').waitFor();
    await screenshot(page, 'notebook-summary-light');
    await button(dialog, 'Add chart').click();
    const chart = page.locator('#chart');
    await chart.locator('.chart[data-drawn="true"]').waitFor();
    const [all, late] = [await count(0), await count(15)];
    assert.ok(late > 2000);
    await eventually(charted, (sum) => sum === all);

    // A rename is no change. An edit is, also for a user who opens the notebook later.
    await page.getByLabel('Name of query').fill('departures');
    await page.keyboard.press('Enter');
    await chart.getByText('Chart of departures').waitFor();
    assert.equal(await page.getByText('out of date').count(), 0);
    await cell(page, 'departures').locator('.cm-content').press('End');
    await page.keyboard.insertText(' AND f.delay >= 15');
    await chart.getByText('out of date').waitFor();
    const other = await open(`/n/${name}?p.least=0`);
    for (const id of ['#departures', '#chart']) await other.locator(id).getByText('out of date').waitFor();
    await checkAccessibility(other, 'notebook-stale');
    await choose(page, 'Menu of departures', 'Run with dependents');
    await eventually(charted, (sum) => sum === late);
    await other.locator('#chart').getByText('out of date').waitFor({ state: 'detached' });
    await cell(page, 'departures').locator('.cm-content').press('End');
    await page.keyboard.insertText(' OR false');
    await button(page, 'Run 2 out-of-date').click();
    await page.getByRole('button', { name: /out-of-date$/ }).waitFor({ state: 'detached' });
    assert.deepEqual([...page.problems, ...other.problems], []);
  });

  test('shares a snippet and becomes a template', async () => {
    const page = await open(`/n/${name}`);
    await page.getByLabel('Notebook title').waitFor();
    await choose(page, 'Menu of departures', 'Save as a snippet');
    const dialog = page.getByRole('dialog', { name: 'Save as a snippet' });
    await dialog.getByLabel('Name').fill(`zero ${name}`);
    await dialog.getByLabel('SQL').fill('SELECT 0 AS zero');
    await button(dialog, 'Save').click();
    await page.getByRole('tab', { name: 'Snippets' }).click();
    await page.getByTitle(`Insert zero ${name}`).click();
    await cell(page, 'query').locator('.cm-content:focus').waitFor();
    await page.keyboard.type(' UNION zer');
    await completion(page, name).click();
    await checkAccessibility(page, 'notebook-snippets');

    await choose(page, 'Notebook menu', 'Add to templates');
    await eventually(
      async () => (await api('../notebooks?templates=true')).text(),
      (list) => list.includes(name),
    );
    await page.goto(`${url}/n?view=templates`);
    await button(page.getByRole('row', { name }), 'Use template').click();
    await page.getByLabel('Title', { exact: true }).fill(`${name} copy`);
    await button(page, 'Create').click();
    await page.waitForURL(`${url}/n/${name}-copy`);
    const { spec } = (await (await api(`${name}-copy`)).json()).resource;
    assert.deepEqual(
      [spec.template, spec.visibility, spec.cells.find((item) => item.name === 'query').sql],
      [undefined, 'Private', 'SELECT 0 AS zero UNION SELECT 0 AS zero'],
    );
    assert.deepEqual(page.problems, []);
  });
});
