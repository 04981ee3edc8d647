import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { browserForTests, screenshot, token, url } from './browser.mjs';

const table = `visits_${Date.now()}`;
const headers = {
  Authorization: `Bearer ${token}`,
  'Content-Type': 'application/json',
  Accept: 'application/json',
};
const api = (path, body, method = body ? 'POST' : 'GET') =>
  fetch(`${url}/api/v1/${path}`, { method, headers, body: JSON.stringify(body) });

async function query(sql) {
  const { id } = await (await api('queries', { sql })).json();
  const status = await (await api(`queries/${id}?wait=30`)).json();
  assert.equal(status.state, 'SUCCEEDED', JSON.stringify(status.error));
  return (await (await api(`queries/${id}/rows`)).json()).rows;
}

const series = { x_axis: 'seen', metrics: ['total'] };
/** Title, chart type, settings, and the last column of the expected result. 4 January 2026 is a Sunday. */
const CHARTS = [
  ['weeks', 'echarts_timeseries_bar', { ...series, time_grain_sqla: '1969-12-28T00:00:00Z/P1W' }, [1, 15]],
  ['running', 'echarts_timeseries_line', { ...series, rolling_type: 'cumsum' }, [1, 4, 8, 16]],
  [
    'rolling',
    'echarts_area',
    { ...series, rolling_type: 'mean', rolling_periods: 2, min_periods: 2 },
    [2, 3.5, 6],
  ],
  ['top', 'echarts_timeseries_line', { ...series, groupby: ['city'], limit: 1, order_desc: false }, [1, 3]],
  [
    'range',
    'big_number_total',
    { metric: 'total', granularity_sqla: 'seen', time_range: '2026-01-04 : 2026-01-06' },
    [7],
  ],
  [
    'nulls',
    'big_number_total',
    { metric: 'total', adhoc_filters: [{ subject: 'city', operator: 'IN', comparator: ['Oslo', null] }] },
    [12],
  ],
  ['shares', 'table', { groupby: ['seen'], percent_metrics: ['total'] }, [0.5, 0.25, 0.1875, 0.0625]],
  [
    'box',
    'box_plot',
    { metrics: ['total'], columns: ['seen'], whiskerOptions: 'Min/max (no outliers)' },
    [8],
  ],
  ['bins', 'histogram_v2', { column: 'n', bins: 2 }, [3, 1]],
  ['inverse', 'big_number_total', { metric: 'total' }, [5]],
  ['resampled', 'echarts_timeseries_line', { ...series, resample_rule: '1MS' }, [1, 3, 4, 8]],
];

function archive() {
  const position = { ROOT_ID: { type: 'ROOT', children: CHARTS.map(([title]) => title) } };
  const excluded = CHARTS.flatMap(([title], i) => (title === 'inverse' ? [] : [i + 1]));
  const filter = {
    name: 'Without',
    filterType: 'filter_select',
    controlValues: { inverseSelection: true },
    targets: [{ column: { name: 'n' } }],
    // A default with NULL becomes part of the chart's SQL.
    defaultDataMask: { filterState: { value: [3, 8, null] } },
    scope: { rootPath: ['ROOT_ID'], excluded },
  };
  const files = {
    'dashboards/d': { dashboard_title: table, position, metadata: { native_filter_configuration: [filter] } },
    'datasets/d': {
      uuid: 'd',
      table_name: table,
      columns: [{ column_name: 'seen', is_dttm: true }, { column_name: 'city' }, { column_name: 'n' }],
      metrics: [{ metric_name: 'total', expression: 'SUM(n)' }],
    },
  };
  CHARTS.forEach(([uuid, viz_type, params], i) => {
    position[uuid] = { type: 'CHART', meta: { uuid, chartId: i + 1 } };
    files[`charts/${uuid}`] = { uuid, slice_name: uuid, viz_type, params, dataset_uuid: 'd' };
  });
  const entries = Object.entries(files).map(([path, file]) => [
    `export/${path}.yaml`,
    strToU8(JSON.stringify(file)),
  ]);
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

describe('a Superset import', () => {
  const open = browserForTests();

  test('computes the values of Superset, and marks the chart that differs', async (t) => {
    const slug = table.replace('_', '-');
    await query(`CREATE TABLE ${table} (seen DATE, city VARCHAR, n INT, PRIMARY KEY (seen))`);
    t.after(async () => {
      await api(`dashboards/${slug}`, undefined, 'DELETE');
      await query(`DROP TABLE ${table}`);
    });
    await query(
      `INSERT INTO ${table} VALUES ('2026-01-03', 'Oslo', 1), ('2026-01-04', 'Oslo', 3), ('2026-01-05', 'Rome', 4), ('2026-01-06', NULL, 8)`,
    );
    const page = await open('/d');
    await page
      .getByLabel('Dashboard file')
      .setInputFiles({ name: 'export.zip', mimeType: 'application/zip', buffer: archive() });
    const section = page.getByRole('region', { name: table });
    assert.match(
      await section.innerText(),
      /10 translated, 1 changed[\s\S]*resample_rule = 1MS is not translated/,
    );
    await screenshot(page, 'superset-import');
    await section.getByRole('button', { name: 'Import' }).click();
    await section.getByRole('link', { name: 'Open' }).click();
    await page.getByRole('heading', { name: '[Changed] resampled' }).waitFor();
    const { charts } = (await (await api(`dashboards/${slug}`)).json()).resource.spec;
    for (const [name, , , expected] of CHARTS) {
      const rows = await query(charts.find((chart) => chart.name === name).sql);
      assert.deepEqual([name, rows.map((row) => Number(row.at(-1)))], [name, expected]);
    }
  });
});
