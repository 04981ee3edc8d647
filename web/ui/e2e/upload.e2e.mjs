import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { browserForTests, screenshot, token, url } from './browser.mjs';

const name = `people_${Date.now()}`;
const csv = (text) => ({ name: `${name}.csv`, mimeType: 'text/csv', buffer: Buffer.from(text) });

const query = async (sql) => {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' };
  const sent = await fetch(`${url}/api/v1/queries`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ sql }),
  });
  const { id } = await sent.json();
  await fetch(`${url}/api/v1/queries/${id}?wait=30`, { headers });
  const rows = await fetch(`${url}/api/v1/queries/${id}/rows`, {
    headers: { ...headers, Accept: 'application/json' },
  });
  return (await rows.json()).rows;
};

/** One sheet as spreadsheets in three locales save it: in Windows-1252, Shift_JIS (base64 here) and UTF-8. */
const SHEETS = {
  german: {
    cities: ['Köln', 'Fürth'],
    bytes: Buffer.from(
      'Nr;Stadt;Umsatz;Datum\r\n1;Köln;"1.234,50";31.12.2025\r\n2;Fürth;7,5;01.02.2025\r\n',
      'latin1',
    ),
  },
  japanese: {
    cities: ['東京', '大阪'],
    bytes: Buffer.from(
      'lNSNhiyTc45zLJSEj+Msk/qVdA0KMSyTjIueLCIxLDIzNC41IiwyMDI1LzEyLzMxDQoyLJHljeMsNy41LDIwMjUvMDIvMDENCg==',
      'base64',
    ),
  },
  english: {
    cities: ['York', 'Bath'],
    bytes: Buffer.from(
      '\ufeffNo,City,Sales,Date\r\n1,York,"1,234.50",31/12/2025\r\n2,Bath,7.50,01/02/2025\r\n',
    ),
  },
};

/** Simulates dropping a file onto the page. */
async function drop(page, fileName, bytes) {
  const files = await page.evaluateHandle(
    ([name, base64]) => {
      const transfer = new DataTransfer();
      const content = Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
      transfer.items.add(new File([content], name, { type: 'text/csv' }));
      return transfer;
    },
    [fileName, bytes.toString('base64')],
  );
  for (const type of ['dragenter', 'dragover', 'drop']) {
    await page.dispatchEvent('main', type, { dataTransfer: files });
  }
}

describe('a dropped spreadsheet', () => {
  const open = browserForTests();

  for (const [country, { cities, bytes }] of Object.entries(SHEETS)) {
    const table = `${country}_${Date.now()}`;
    after(() => query(`DROP TABLE IF EXISTS ${table}`));

    test(`is parsed correctly when it is ${country}`, async () => {
      const page = await open('/catalog');
      await page.getByLabel('File to load').waitFor({ state: 'attached' });
      await drop(page, `${table}.csv`, bytes);
      await page.getByRole('button', { name: 'Load', exact: true }).click();
      await page.waitForURL(`**/catalog/default/${table}`);
      // The first column numbers the rows, since no key was chosen.
      const rows = await query(`SELECT COLUMNS(*)::VARCHAR FROM ${table} ORDER BY 1`);
      assert.deepEqual(rows, [
        ['1', '1', cities[0], '1234.5', '2025-12-31'],
        ['2', '2', cities[1], '7.5', '2025-02-01'],
      ]);
      assert.deepEqual(page.problems, []);
    });
  }
});

describe('loading a file into a table', () => {
  const open = browserForTests();
  after(() => query(`DROP TABLE ${name}`));

  test('creates a table with other names and types, after an ambiguity is resolved', async () => {
    const page = await open('/catalog');
    await page
      .getByLabel('File to load')
      .setInputFiles(csv('id;Full name;born\n1;Ada;10/12/1815\n2;Grace;09/12/1906\n'));
    // Both dates are ambiguous: the day could also be the month.
    await page.getByRole('alert').getByText('dateFormat=dmy').waitFor();
    await screenshot(page, 'upload-light');
    await page.getByRole('combobox', { name: 'Date format' }).selectOption('dmy');
    await page.getByRole('cell', { name: '1815-12-10' }).waitFor();
    await page.getByRole('textbox', { name: 'Name of Full name' }).fill('name');
    await page.getByRole('combobox', { name: 'Type of id' }).selectOption('VARCHAR');
    await page.getByRole('button', { name: 'Load', exact: true }).click();
    await page.waitForURL(`**/catalog/default/${name}`);
    await page.getByRole('heading', { name: 'At a glance' }).waitFor();
    assert.deepEqual(await query(`SELECT id, name, CAST(born AS VARCHAR) FROM ${name} ORDER BY id`), [
      ['1', 'Ada', '1815-12-10'],
      ['2', 'Grace', '1906-12-09'],
    ]);
    assert.deepEqual(page.problems, []);
  });

  test('appends rows to the open table, and reports rejected rows', async () => {
    const page = await open(`/catalog/default/${name}`, { theme: 'dark', width: 390 });
    await page
      .getByLabel('File to load')
      .setInputFiles(csv('id,name,born\n3,Edsger,1930-05-11\n4,Alan,soon\n'));
    await page.getByRole('alert').getByText("'soon' is not a valid DATE").waitFor();
    await screenshot(page, 'upload-narrow-dark');
    await page.getByRole('combobox', { name: 'On invalid row' }).selectOption('report');
    await page.getByRole('button', { name: 'Load', exact: true }).click();
    await page.getByText('1 row was rejected').waitFor();
    await page.getByRole('button', { name: 'Open the table' }).click();
    await page.getByRole('heading', { name: 'At a glance' }).waitFor();
    assert.deepEqual(await query(`SELECT count(*) FROM ${name}`), [[3]]);
    assert.deepEqual(page.problems, []);
  });
});

describe('loading several files', () => {
  const open = browserForTests();
  const [depots, trips] = [`depots_${Date.now()}`, `trips_${Date.now()}`];
  const file = (table, text) => ({ ...csv(text), name: `${table}.csv` });
  after(() => Promise.all([depots, trips].map((table) => query(`DROP TABLE IF EXISTS ${table}`))));

  test('gives each file a table, and holds back the one with invalid rows', async () => {
    const page = await open('/upload');
    await page
      .getByLabel('File to load')
      .setInputFiles([
        file(depots, 'id,region,opened\n1,North,2020-01-31\n2,NULL,NULL\n'),
        file(trips, 'id,street\n1,High Street\n2,Quay, 12\n3,Low Street\n4,Pier, 7\n5,Lane\n'),
      ]);
    await page
      .getByRole('region', { name: `${depots}.csv` })
      .getByText('is read as a missing value')
      .waitFor();
    const faulty = page.getByRole('region', { name: `${trips}.csv` });
    await faulty.getByRole('alert').getByText('2 rows cannot be read.').waitFor();
    await faulty.getByText('Show the rows').click();
    await faulty.getByText('4,Pier, 7').waitFor();
    await checkAccessibility(page, 'upload-several');
    await page.getByRole('button', { name: 'Load 1 file' }).click();
    await page.getByText('1 of 2 files loaded').waitFor();
    await faulty.getByRole('button', { name: 'Skip invalid rows' }).click();
    await page.getByRole('button', { name: 'Load 1 file' }).click();
    await faulty.getByText('2 rows were rejected').waitFor();
    assert.deepEqual(
      await query(
        `SELECT count(region), min(typeof(opened)), (SELECT count(*) FROM ${trips}) FROM ${depots}`,
      ),
      [[1, 'DATE', 3]],
    );
    assert.deepEqual(page.problems, []);
  });
});
