import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readArchive } from './archive.ts';
import { convert } from './convert.ts';

/** An export as Superset writes it: a timestamped directory with one file per object. */
const DATASET = `
table_name: flights
main_dttm_col: date
schema: public
sql: ''
uuid: d-1
columns:
- {column_name: date, is_dttm: true}
- {column_name: origin, is_dttm: false}
- {column_name: late, expression: delay > 15, is_dttm: false}
metrics:
- {metric_name: count, expression: COUNT(*)}
- {metric_name: mean_delay, expression: AVG(delay)}
`;
const CHARTS = {
  line: `
slice_name: Delay by month
viz_type: echarts_timeseries_line
params:
  x_axis: date
  time_grain_sqla: P1M
  metrics: [mean_delay]
  groupby: [origin]
  y_axis_format: ',.1f'
  adhoc_filters:
  - {clause: WHERE, expressionType: SIMPLE, subject: date, operator: TEMPORAL_RANGE, comparator: No filter}
  - {clause: WHERE, expressionType: SIMPLE, subject: origin, operator: IN, comparator: [ORD, "O'Hare"]}
uuid: c-line
dataset_uuid: d-1
`,
  share: `
slice_name: Late
viz_type: big_number_total
params:
  metric: {expressionType: SQL, sqlExpression: AVG(CASE WHEN delay > 15 THEN 1 ELSE 0 END), label: share}
  y_axis_format: .1%
uuid: c-share
dataset_uuid: d-1
`,
  cloud: `
slice_name: Words
viz_type: word_cloud
params: {series: origin, metric: count}
uuid: c-cloud
dataset_uuid: d-1
`,
  recent: `
slice_name: Last week
viz_type: pie
params:
  groupby: [origin]
  metric: count
  adhoc_filters:
  - {clause: WHERE, expressionType: SIMPLE, subject: date, operator: TEMPORAL_RANGE, comparator: Last week}
uuid: c-recent
dataset_uuid: d-1
`,
};
const DASHBOARD = `
dashboard_title: Flights
css: 'body {}'
position:
  ROOT_ID: {type: ROOT, id: ROOT_ID, children: [TABS-1]}
  TABS-1: {type: TABS, id: TABS-1, children: [TAB-1, TAB-2]}
  TAB-1: {type: TAB, id: TAB-1, meta: {text: Overview}, children: [ROW-1, ROW-2]}
  TAB-2: {type: TAB, id: TAB-2, meta: {text: More}, children: [CHART-4]}
  ROW-1: {type: ROW, id: ROW-1, children: [CHART-1, MARKDOWN-1]}
  ROW-2: {type: ROW, id: ROW-2, children: [CHART-2, CHART-3]}
  CHART-1: {type: CHART, id: CHART-1, meta: {uuid: c-line, sliceName: Delay by month, width: 8, height: 50}}
  MARKDOWN-1: {type: MARKDOWN, id: MARKDOWN-1, meta: {code: '# Read me', width: 4, height: 20}}
  CHART-2: {type: CHART, id: CHART-2, meta: {uuid: c-share, sliceName: Late, width: 4, height: 20}}
  CHART-3: {type: CHART, id: CHART-3, meta: {uuid: c-cloud, sliceName: Words, width: 4, height: 50}}
  CHART-4: {type: CHART, id: CHART-4, meta: {uuid: c-recent, sliceName: Last week, width: 4, height: 50}}
metadata:
  refresh_frequency: 60
  native_filter_configuration:
  - id: F-1
    name: From
    filterType: filter_select
    targets: [{datasetUuid: d-1, column: {name: origin}}]
    defaultDataMask: {filterState: {value: [ORD]}}
  - {id: F-2, name: When, filterType: filter_time, targets: [{}]}
  - {id: F-3, name: Grain, filterType: filter_timegrain, targets: [{datasetUuid: d-1}]}
uuid: b-1
`;

const archive = (dashboard = DASHBOARD) => {
  const files = {
    'metadata.yaml': 'type: Dashboard',
    'dashboards/Flights_1.yaml': dashboard,
    'datasets/warehouse/flights.yaml': DATASET,
    ...Object.fromEntries(Object.entries(CHARTS).map(([name, text]) => [`charts/${name}.yaml`, text])),
  };
  const entries = Object.entries(files).map(([path, text]) => [`export_20260101/${path}`, strToU8(text)]);
  return readArchive(zipSync(Object.fromEntries(entries)));
};
const converted = (dashboard = DASHBOARD) => {
  const read = archive(dashboard);
  return convert(read, read.dashboards[0] ?? {}, 'local');
};

const inverted = (values: string) =>
  converted(DASHBOARD.replace('[ORD]}}', `${values}}}\n    controlValues: {inverseSelection: true}`));

describe('a Superset export', () => {
  it('should become charts with plain SQL', () => {
    const { spec } = converted();
    const [line, text, share] = spec.charts;
    expect(line).toMatchObject({ name: 'delay-by-month', type: 'Line', tab: 'overview' });
    expect(line?.encoding).toEqual({ x: 'date', y: ['mean_delay'], series: 'origin' });
    expect(line?.sql).toContain(`WHERE origin IN ('ORD', 'O''Hare')`);
    expect(text).toMatchObject({ type: 'Text', text: '# Read me' });
    expect(share?.format).toEqual({ kind: 'Percent', decimals: 1 });
    expect(share?.encoding?.value).toBe('share');
  });

  it('should preserve the layout, tabs, filters and refresh interval', () => {
    const { spec } = converted();
    expect(spec.tabs).toEqual([
      { name: 'overview', title: 'Overview' },
      { name: 'more', title: 'More' },
    ]);
    expect(spec.layout?.slice(0, 3).map(({ x, y, w }) => [x, y, w])).toEqual([
      [0, 0, 8],
      [8, 0, 4],
      [0, 21, 4],
    ]);
    expect(spec.filters).toEqual([
      {
        name: 'from',
        title: 'From',
        type: 'Values',
        targets: [{ table: 'flights', column: 'origin' }],
        default: { values: ['ORD'] },
      },
      { name: 'when', title: 'When', type: 'DateRange', targets: [{ table: 'flights', column: 'date' }] },
    ]);
    expect(spec.refresh).toEqual({ everySeconds: 60 });
  });

  it('should report what was not imported, and why', () => {
    const { report, spec } = converted();
    expect(report.charts.map(({ status, reasons }) => [status, ...reasons])).toEqual([
      ['exact'],
      ['exact'],
      ['skipped', 'Weir has no chart type like “word_cloud”'],
      ['changed', 'the filter “When” narrows its own time range “Last week” instead of replacing it'],
    ]);
    expect(report.notes).toEqual([
      'Filter “Grain” is not imported: Weir has no filter of this type',
      'Dashboard: css = body {} is not imported',
    ]);
    expect(spec.charts.find(({ name }) => name === 'late')?.ignoreFilters).toEqual(['when']);
    expect(spec.charts.find(({ name }) => name === 'last-week')?.sql).toContain(
      'date >= current_date - INTERVAL 7 DAY\n  AND date < current_date',
    );
  });

  it('should import an inverse selection, and report that NULL differs', () => {
    const { report, spec } = inverted('[ORD]');
    expect(spec.filters?.[0]?.default).toEqual({ values: ['ORD'], exclude: true });
    expect(spec.charts[0]?.sql).not.toContain('NOT IN');
    expect(report.charts[0]?.reasons).toEqual([
      'the filter “From” keeps rows with NULL, which Superset excludes',
    ]);
    expect(report.notes.join()).not.toContain('From');
  });

  it('should retain the control of an inverse selection without a default', () => {
    const { report, spec } = inverted('[]');
    expect(spec.filters?.[0]?.name).toBe('from');
    expect(report.notes).toContain('Filter “From”: inverseSelection = true is not translated');
  });

  it('should write an inverse selection that lists NULL into the SQL', () => {
    const { report, spec } = inverted('[ORD, null]');
    expect(spec.charts[0]?.sql).toContain("(origin NOT IN ('ORD') AND origin IS NOT NULL)");
    expect(report.charts[0]?.status).toBe('exact');
  });

  it('should reject other files with an explanation', () => {
    expect(() => readArchive(strToU8('apiVersion: x'))).toThrow('not a zip archive');
    expect(() => readArchive(zipSync({ 'a/charts/x.yaml': strToU8('a: 1') }))).toThrow('no dashboard');
  });
});
