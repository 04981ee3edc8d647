import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { checkAccessibility } from './axe.mjs';
import { allRendered, browserForTests, eventually, screenshot, token, url } from './browser.mjs';

const slug = `chart-options-${Date.now()}`;

async function api(path, method, body) {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' };
  const response = await fetch(`${url}/api/v1/${path}`, { method, headers, body: JSON.stringify(body) });
  return { status: response.status, text: await response.text() };
}

const AIRPORTS = ['ATL', 'DFW', 'ORD'];
const flights = (dimensions, measures, more) => ({
  table: 'flights',
  dimensions,
  measures,
  filters: [{ field: 'origin', operator: 'In', values: AIRPORTS }],
  ...more,
});
const month = { field: 'date', name: 'month', grain: 'Month' };
const count = { aggregate: 'Count', name: 'flights' };
const delay = { aggregate: 'Average', field: 'delay', name: 'delay' };
const regions = (name, values, display) => ({
  name,
  type: 'RegionMap',
  sql: `SELECT place, 7 * length(place) AS visits FROM unnest([${values.map((value) => `'${value}'`)}]) t(place)`,
  encoding: { x: 'place', value: 'visits' },
  display,
});

const CHARTS = [
  {
    name: 'pivot',
    type: 'PivotTable',
    structuredQuery: flights(
      [{ field: 'origin' }, { field: 'destination', top: { count: 2 } }, { ...month, grain: 'Quarter' }],
      [count, delay],
      { totals: { columns: ['month'] } },
    ),
    encoding: { x: 'month', y: ['origin', 'destination'], value: 'flights', values: ['delay'] },
    display: { measures: [{ column: 'delay', title: 'Delay', format: { decimals: 2 } }] },
  },
  {
    name: 'mixed',
    type: 'Bar',
    structuredQuery: flights([month], [count, delay]),
    encoding: { x: 'month', y: ['flights', 'delay'] },
    display: {
      labels: true,
      xAxis: { title: 'Month' },
      yAxis: { title: 'Flights' },
      secondaryAxis: { title: 'Delay in minutes', min: 0, max: 10 },
      measures: [{ column: 'delay', mark: 'Line', axis: 'Secondary' }],
    },
  },
  {
    name: 'shares',
    type: 'Bar',
    stacked: true,
    structuredQuery: flights([month, { field: 'origin', top: { count: 2 } }], [count]),
    encoding: { x: 'month', series: 'origin', y: ['flights'] },
    display: { percent: true, labels: true },
  },
  {
    name: 'trend',
    type: 'Line',
    structuredQuery: flights(
      [month, { field: 'origin' }],
      [count, { ...count, name: 'previous', calculation: 'PreviousPeriod' }],
    ),
    encoding: { x: 'month', series: 'origin', y: ['flights'], values: ['previous'] },
  },
  regions('states', ['Georgia', 'Texas', 'California', 'AK', 'US-HI', 'New York', 'Atlantis'], {
    labels: true,
  }),
  regions('provinces', ['Bavaria', 'Berlin', 'Sachsen', 'DE-NW']),
];

const dashboard = (charts) => ({
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Dashboard',
  metadata: { name: slug },
  spec: {
    warehouseRef: { name: 'local' },
    title: 'Chart options',
    charts,
    layout: charts.map(({ name }, i) => ({
      chart: name,
      x: (i % 2) * 6,
      y: Math.floor(i / 2) * 20,
      w: 6,
      h: 20,
    })),
  },
});

describe('chart options', () => {
  const open = browserForTests();
  before(async () => {
    const { status, text } = await api(`dashboards/${slug}`, 'PUT', dashboard(CHARTS));
    assert.equal(status, 200, text);
  });
  after(() => api(`dashboards/${slug}`, 'DELETE'));

  test('a dashboard shows totals from SQL, a second axis and maps of states', async () => {
    const page = await open(null, { height: 1320 });
    const maps = [];
    page.on('request', (request) =>
      maps.push(...(/assets\/(\w+)-.*\.json$/.exec(request.url())?.slice(1) ?? [])),
    );
    await page.goto(`${url}/d/${slug}`);
    await allRendered(page);
    const card = (name) => page.locator(`[data-chart="${name}"]`);
    assert.deepEqual(maps.sort(), ['DE', 'US', 'index']);
    assert.match(await card('states').getByRole('note').innerText(), /United States.* has no Atlantis/);
    assert.match(await card('mixed').getByRole('note').innerText(), /secondary axis ends at 10 and cuts off/);

    const sql = `SELECT format('{:,}', count(*)), format('{:.2f}', avg(delay)) FROM flights
      WHERE origin IN ${JSON.stringify(AIRPORTS).replaceAll('"', "'")} GROUP BY ROLLUP (origin) ORDER BY origin NULLS LAST`;
    const { id } = JSON.parse((await api('queries', 'POST', { sql })).text);
    await api(`queries/${id}?wait=30`, 'GET');
    const { rows: expected } = JSON.parse((await api(`queries/${id}/rows`, 'GET')).text);
    const totals = () =>
      card('pivot')
        .locator('tbody tr.total')
        .evaluateAll((rows) => rows.map((row) => [...row.cells].slice(-2).map((cell) => cell.textContent)));
    assert.deepEqual(await totals(), expected);
    await card('pivot').getByRole('button', { name: 'DFW', exact: true, expanded: true }).press('Enter');
    await card('pivot').getByRole('button', { name: 'DFW', exact: true, expanded: false }).waitFor();
    assert.equal(await card('pivot').getByRole('rowheader', { name: 'Other' }).count(), 2);
    assert.deepEqual(await totals(), expected);

    const csv = (await api(`dashboards/${slug}/charts/pivot/csv`, 'POST', {})).text;
    assert.match(csv, /^origin,destination,month,flights,delay,_grouping,incomplete_through\r\n/);
    assert.match(csv, /\nTotal,Total,Total,/);

    await card('shares').getByRole('img').focus();
    for (const key of ['ArrowRight', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
    await card('shares')
      .getByText(/^Jan 2001, Other, Flights: [\d,]+$/)
      .waitFor();
    await checkAccessibility(page, 'charts');
    assert.deepEqual(page.problems, []);
  });

  test('a click on a bin selects exactly the rows that its bar counts', async (t) => {
    const name = `${slug}-bins`;
    const bins = {
      name: 'bins',
      type: 'Histogram',
      sql: 'SELECT floor(distance / 500) * 500 AS miles, count(*) AS flights FROM flights GROUP BY 1 ORDER BY 1',
      encoding: { x: 'miles', y: ['flights'] },
      crossFilter: { filter: 'distance', field: 'miles' },
    };
    const total = {
      name: 'total',
      type: 'BigNumber',
      sql: 'SELECT count(*) AS flights FROM flights',
      encoding: { value: 'flights' },
    };
    const resource = { ...dashboard([bins, total]), metadata: { name } };
    resource.spec.filters = [
      { name: 'distance', type: 'Range', targets: [{ table: 'flights', column: 'distance' }] },
    ];
    const saved = await api(`dashboards/${name}`, 'PUT', resource);
    assert.equal(saved.status, 200, saved.text);
    t.after(() => api(`dashboards/${name}`, 'DELETE'));
    const { rows } = JSON.parse((await api(`dashboards/${name}/charts/bins/data`, 'POST', {})).text);

    const page = await open(`/d/${name}`);
    await allRendered(page);
    await page.locator('[data-chart="bins"]').getByRole('img').focus();
    for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
    await page.waitForURL((now) => now.searchParams.get('f.distance') === '0..<500');
    await eventually(
      () => page.locator('[data-chart="total"] .big-number b').innerText(),
      (text) => text === Number(rows[0][1]).toLocaleString('en-GB'),
    );
    await page.getByRole('button', { name: /0 to under 500/ }).click();
    assert.equal(await page.getByLabel(/to under$/).inputValue(), '500');
    await screenshot(page, 'bin-filter');
    assert.deepEqual(page.problems, []);
  });

  test('the builder sets the options, and drops those that another chart type lacks', async () => {
    const { structuredQuery, encoding } = CHARTS[1];
    const chart = encodeURIComponent(JSON.stringify({ type: 'Bar', structuredQuery, encoding }));
    const page = await open(`/explore#chart=${chart}`, { height: 1100 });
    await page.locator('.builder-preview .chart[data-drawn="true"]').waitFor();
    const options = page.getByRole('group', { name: 'Appearance' });
    await options.getByLabel('Data labels').check();
    await options.getByText('Series', { exact: true }).click();
    const series = options.getByRole('group', { name: 'delay' });
    await series.getByLabel('Show as').selectOption('Line');
    await series.getByLabel(/^Axis/).selectOption('Secondary');
    await series.getByLabel(/^Color/).selectOption('Green');
    await options.getByText('Axes', { exact: true }).click();
    await options.getByRole('group', { name: 'Secondary axis' }).getByLabel('Maximum').fill('5');
    const notices = page.locator('.builder-preview').getByRole('note');
    await notices.getByText(/secondary axis ends at 5/).waitFor();
    await checkAccessibility(page, 'chart-options');

    await page.getByRole('button', { name: 'Pie', exact: true }).click();
    await options.getByText('Colors', { exact: true }).click();
    await options.getByLabel(/^Feb 2001/).selectOption('Magenta');
    await eventually(
      () => notices.allInnerTexts(),
      (texts) => !texts.join().includes('axis'),
    );
    assert.deepEqual(page.problems, []);

    const refused = await api(
      `dashboards/${slug}/check`,
      'POST',
      dashboard([{ ...CHARTS[1], type: 'Histogram' }]),
    );
    assert.match(refused.text, /display\.measures\[0\]\.mark: applies only to/);
  });

  test('the builder colors the cells of a table, and sets the target of a gauge', async () => {
    const chart = { type: 'Table', structuredQuery: flights([{ field: 'origin' }], [count]) };
    const page = await open(`/explore#chart=${encodeURIComponent(JSON.stringify(chart))}`, { height: 1100 });
    const preview = page.locator('.builder-preview');
    await preview.getByRole('cell', { name: 'ORD' }).first().waitFor();
    const options = page.getByRole('group', { name: 'Appearance' });
    await options.getByText('Conditional colors').click();
    await options.getByRole('button', { name: 'Add rule for Flights' }).click();
    await options.getByLabel('Flights, rule 1: value').fill('1');
    await preview.getByText('Flights: green if at least 1.').waitFor();
    assert.equal(await preview.locator('td[style*="background"]').count(), AIRPORTS.length);
    await checkAccessibility(page, 'cell-colors');

    await page.getByRole('button', { name: 'Gauge', exact: true }).click();
    await preview.getByText('Set a target to show the progress.').waitFor();
    await options.getByLabel('Target', { exact: true }).fill('200000');
    await preview.getByText('Set a target').waitFor({ state: 'detached' });
    await preview.locator('.chart[data-drawn="true"]').waitFor();
    await checkAccessibility(page, 'gauge');
    assert.deepEqual(page.problems, []);
  });
});
