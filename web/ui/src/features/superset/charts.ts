import type { NumberFormatSpec } from '../../api/types.ts';
import { type Fields, fieldsOf, textOf, UnsupportedError } from './archive.ts';
import type { Dataset } from './dataset.ts';
import { boxPlot, histogram } from './distributionCharts.ts';
import { bubbleChart, calendar, heatMap, partsChart, pointMap, sankey, worldMap } from './groupCharts.ts';
import { CHART_FILE_KEYS, classifySetting, DATASET_KEYS } from './knownSettings.ts';
import { bigNumber, seriesChart } from './seriesCharts.ts';
import { describeSetting, Settings, untranslated } from './settings.ts';
import { pivotTable, table } from './tableCharts.ts';
import { type ChartBody, type RowCountProbe, Translation } from './translation.ts';

type Translator = (chart: Translation) => ChartBody;

const line: Translator = (chart) => seriesChart(chart, 'Line');
const area: Translator = (chart) => seriesChart(chart, 'Area');
const bar: Translator = (chart) => seriesChart(chart, 'Bar');
const treemap: Translator = (chart) => partsChart(chart, 'Treemap');

/** The translator of each supported `viz_type`. */
const TRANSLATORS = new Map<string, Translator>(
  Object.entries({
    echarts_timeseries: line,
    echarts_timeseries_line: line,
    echarts_timeseries_smooth: line,
    echarts_timeseries_step: line,
    line,
    echarts_area: area,
    area,
    echarts_timeseries_bar: bar,
    bar,
    dist_bar: bar,
    echarts_timeseries_scatter: (chart: Translation) => seriesChart(chart, 'Scatter'),
    big_number: bigNumber,
    big_number_total: bigNumber,
    pie: (chart: Translation) => partsChart(chart, 'Pie'),
    funnel: (chart: Translation) => partsChart(chart, 'Funnel'),
    treemap,
    treemap_v2: treemap,
    table,
    pivot_table_v2: pivotTable,
    heatmap: heatMap,
    heatmap_v2: heatMap,
    sankey,
    sankey_v2: sankey,
    bubble: bubbleChart,
    bubble_v2: bubbleChart,
    histogram,
    histogram_v2: histogram,
    box_plot: boxPlot,
    world_map: worldMap,
    deck_scatter: pointMap,
    cal_heatmap: calendar,
  }),
);

/**
 * Translates a chart's D3 number format. For example, `.1%` is a percentage with one decimal, and `$,.2f` is
 * dollars with two.
 */
function formatOf(settings: Settings): NumberFormatSpec | undefined {
  const key = ['y_axis_format', 'number_format', 'valueFormat'].find((each) => settings.peek(each)) ?? '';
  const format = textOf(settings.peek(key));
  const digits = /\.(\d)[%f]/.exec(format)?.[1];
  const decimals = digits === undefined ? {} : { decimals: Number(digits) };
  const symbol = textOf(fieldsOf(settings.peek('currency_format')).symbol);
  if (/^[A-Z]{3}$/.test(symbol)) {
    settings.take('currency_format');
    return { kind: 'Money', unit: symbol, ...decimals };
  }
  if (!format.endsWith('%') && !format.startsWith('$')) return undefined;
  settings.take(key);
  return format.endsWith('%')
    ? { kind: 'Percent', ...decimals }
    : { kind: 'Money', unit: 'USD', ...decimals };
}

/** A translated chart and everything that the translation could not preserve. */
export interface TranslatedChart {
  body: ChartBody;
  /** Reasons why the numbers may differ from Superset's. */
  changes: string[];
  /** Differences from Superset that do not affect the chart's numbers. */
  notes: string[];
  /** Descriptions of limits and transformations, such as "At most 10 rows", for the chart's subtitle. */
  captions: string[];
  /** Keys of the appearance settings that were dropped. */
  appearance: string[];
  /** Keys of the dropped settings that Superset does not use for this chart either. */
  inactive: string[];
  probe: RowCountProbe | undefined;
}

/**
 * Translates a chart. Throws `UnsupportedError` with the reason if Weir has no equivalent.
 *
 * @param params the chart's settings, with the overrides of dashboard filters
 * @param fixedFilters ad hoc filters to add to the chart's own
 */
export function translateChart(
  file: Fields,
  params: Fields,
  dataset: Dataset,
  fixedFilters: Fields[],
): TranslatedChart {
  const type = textOf(file.viz_type);
  const translator = TRANSLATORS.get(type);
  if (!translator) throw new UnsupportedError(`Weir has no chart type like “${type}”`);
  const settings = new Settings(params);
  const chart = new Translation(type, settings, dataset, fixedFilters);
  const body = translator(chart);
  const format = body.format ?? formatOf(settings);
  const remaining = (kind: string) => settings.remaining().filter(([key]) => classifySetting(key) === kind);
  const unknown = [
    ...remaining('unknown').map(([key, value]) => describeSetting(key, value)),
    ...untranslated(dataset.fields, DATASET_KEYS).map((setting) => `the dataset's ${setting}`),
  ];
  return {
    body: { ...body, ...(format && { format }), ...(chart.rowsMax && { limit: chart.rowsMax }) },
    changes: [
      ...chart.changes,
      ...unknown.map((setting) => `${setting} is not translated`),
      ...dataset.dialectDifferences,
    ],
    notes: [
      ...chart.notes,
      ...untranslated(file, CHART_FILE_KEYS).map((setting) => `${setting} is not imported`),
    ],
    captions: chart.captions,
    appearance: remaining('appearance').map(([key]) => key),
    inactive: [...chart.inactiveKeys, ...remaining('inactive').map(([key]) => key)],
    probe: chart.probe,
  };
}
