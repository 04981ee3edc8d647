import type { ChartSpec, DashboardSpec } from '../../api/types.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import {
  type Archive,
  type Fields,
  fieldsOf,
  listOf,
  parsedJson,
  textOf,
  UnsupportedError,
} from './archive.ts';
import { type TranslatedChart, translateChart } from './charts.ts';
import { withLegacyRange } from './conditions.ts';
import { Dataset } from './dataset.ts';
import { type FilteredChart, translateFilters } from './filters.ts';
import { DASHBOARD_KEYS } from './knownSettings.ts';
import { GRID_COLUMNS, Layout, type Tile } from './layout.ts';
import { type ChartReport, type ImportReport, reportMarkdown } from './report.ts';
import { isSet, untranslated } from './settings.ts';
import type { RowCountProbe } from './translation.ts';

/** A Superset dashboard as a Weir dashboard, with the report of the differences. */
export interface Converted {
  spec: DashboardSpec;
  report: ImportReport;
  /**
   * The query that counts each chart's rows, by chart name. It detects charts that exceed Superset's row
   * limit.
   */
  probes: Map<string, RowCountProbe>;
}

/**
 * The server's validation results for an earlier conversion of the same dashboard. Names are stable between
 * conversions.
 */
export interface Findings {
  /** Rejection reasons by chart name. */
  rejectedCharts: Map<string, string>;
  /** Rejection reasons by filter name. */
  rejectedFilters: Map<string, string>;
  /** The names of the charts whose query returns more rows than their Superset row limit. */
  overLimit: Set<string>;
}

export const noFindings = (): Findings => ({
  rejectedCharts: new Map(),
  rejectedFilters: new Map(),
  overLimit: new Set(),
});

const CHARTS_MAX = 100;
const TITLE_MAX = 200;
const TEXT_MAX = 10_000;
const REFRESH_SECONDS_MAX = 86_400;
/** Dashboard settings that filter or regroup charts. */
const QUERY_SETTINGS = ['default_filters', 'chart_customization_config'];

const shortened = (text: string, max: number) =>
  text.length > max ? `${text.slice(0, max - 1).replace(/[\ud800-\udbff]$/, '')}…` : text;

interface NamedTile {
  tile: Tile;
  name: string;
  title: string;
  /** The chart's file, for a tile of type CHART. */
  file: Fields | undefined;
}

function nameTiles(archive: Archive, tiles: Tile[]): NamedTile[] {
  const names: string[] = [];
  return tiles.map((tile) => {
    const { uuid, sliceNameOverride, sliceName } = tile.meta;
    const file = archive.charts.get(textOf(uuid));
    const title = textOf(sliceNameOverride) || textOf(file?.slice_name) || textOf(sliceName);
    const name = uniqueName(nameFrom(title, tile.type === 'CHART' ? 'chart' : 'text'), names);
    names.push(name);
    return { tile, name, title, file };
  });
}

function prepare(archive: Archive, { tile, file }: NamedTile): FilteredChart {
  if (!file) throw new UnsupportedError('it is not in the archive');
  const fields = archive.datasets.get(textOf(file.dataset_uuid));
  if (!fields) throw new UnsupportedError('its dataset is not in the archive');
  return {
    tile,
    dataset: new Dataset(fields, archive.dialects.get(textOf(fields.database_uuid)) ?? ''),
    params: withLegacyRange(fieldsOf(parsedJson(file.params))),
    fixedFilters: [],
    ignoreFilters: [],
    captions: [],
    changes: [],
  };
}

/**
 * Builds the spec of an imported chart. If its numbers may differ from Superset's, the title is marked,
 * because the title is visible wherever the chart is rendered.
 */
function chartSpec(
  { name, title }: NamedTile,
  chart: FilteredChart,
  translated: TranslatedChart,
  changes: string[],
) {
  const captions = [...translated.captions, ...chart.captions];
  if (changes.length > 0) captions.unshift(`Differs from Superset: ${changes.join('; ')}`);
  return {
    ...translated.body,
    name,
    title: shortened(changes.length > 0 ? `[Changed] ${title}` : title, TITLE_MAX),
    ...(captions.length > 0 && { subtitle: shortened(captions.join(' · '), TITLE_MAX) }),
    ...(chart.ignoreFilters.length > 0 && { ignoreFilters: chart.ignoreFilters }),
  };
}

class Converter {
  readonly specs = new Map<NamedTile, ChartSpec>();
  readonly reports = new Map<NamedTile, ChartReport>();
  readonly probes = new Map<string, RowCountProbe>();
  readonly notes: string[] = [];

  constructor(private readonly findings: Findings) {}

  /** Runs a step of a chart's translation, and records the chart as not imported if it is unsupported. */
  attempt<T>(named: NamedTile, step: () => T): T | undefined {
    try {
      const rejection = this.findings.rejectedCharts.get(named.name);
      if (rejection !== undefined) throw new UnsupportedError(rejection);
      return step();
    } catch (cause) {
      if (!(cause instanceof UnsupportedError)) throw cause;
      const empty = { notes: [], appearance: [], inactive: [] };
      this.reports.set(named, { title: named.title, status: 'skipped', reasons: [cause.message], ...empty });
      return undefined;
    }
  }

  /**
   * Whether the dashboard has no room for another chart. One chart position is reserved for the text card
   * with the import notes.
   */
  private get isFull(): boolean {
    return this.specs.size >= CHARTS_MAX - 1;
  }

  addChart(named: NamedTile, chart: FilteredChart): void {
    if (this.isFull) throw new UnsupportedError(`a dashboard has at most ${CHARTS_MAX} charts and texts`);
    const translated = translateChart(named.file ?? {}, chart.params, chart.dataset, chart.fixedFilters);
    const { probe, notes, appearance, inactive } = translated;
    const reasons = [...translated.changes, ...chart.changes];
    if (probe) this.probes.set(named.name, probe);
    if (probe && this.findings.overLimit.has(named.name)) reasons.push(probe.change);
    this.specs.set(named, chartSpec(named, chart, translated, reasons));
    const status = reasons.length > 0 ? 'changed' : 'exact';
    this.reports.set(named, { title: named.title, status, reasons, notes, appearance, inactive });
  }

  addText(named: NamedTile): void {
    const { type, meta } = named.tile;
    const text = type === 'HEADER' ? `## ${textOf(meta.text)}` : textOf(meta.code);
    if (type !== 'HEADER' && type !== 'MARKDOWN')
      this.notes.push(`A component of type ${type} is not imported`);
    else if (this.isFull)
      this.notes.push(
        `A text component is not imported: a dashboard has at most ${CHARTS_MAX} charts and texts`,
      );
    else if (text.trim()) {
      if (text.length > TEXT_MAX) this.notes.push('A text component is truncated to 10,000 characters');
      this.specs.set(named, { name: named.name, type: 'Text', text: shortened(text, TEXT_MAX) });
    }
  }
}

/**
 * Adds a text card with the import report at the bottom of the first tab, so that the report remains
 * available after the import.
 */
function withImportNotes(spec: DashboardSpec, report: ImportReport): DashboardSpec {
  const text = reportMarkdown(report);
  if (!text || spec.charts.length === 0) return spec;
  const name = uniqueName(
    'import-notes',
    spec.charts.map((chart) => chart.name),
  );
  const tab = spec.tabs?.[0]?.name;
  const above = new Set(spec.charts.filter((chart) => chart.tab === tab).map((chart) => chart.name));
  const layout = spec.layout ?? [];
  const y = Math.max(0, ...layout.filter((item) => above.has(item.chart)).map((item) => item.y + item.h));
  const h = Math.min(24, 3 + Math.ceil(text.split('\n').length * 1.1));
  return {
    ...spec,
    charts: [...spec.charts, { name, type: 'Text', text: shortened(text, TEXT_MAX), ...(tab && { tab }) }],
    layout: [...layout, { chart: name, x: 0, y, w: GRID_COLUMNS, h }],
  };
}

/** Converts one dashboard of an archive. */
export function convert(
  archive: Archive,
  dashboard: Fields,
  warehouse: string,
  findings = noFindings(),
): Converted {
  const metadata = fieldsOf(dashboard.metadata);
  const layout = new Layout(fieldsOf(dashboard.position));
  const tiles = nameTiles(archive, layout.tiles);
  const converter = new Converter(findings);
  const prepared = new Map<NamedTile, FilteredChart>();
  for (const named of tiles.filter(({ tile }) => tile.type === 'CHART')) {
    const chart = converter.attempt(named, () => prepare(archive, named));
    if (chart) prepared.set(named, chart);
  }
  const configuration = listOf(metadata.native_filter_configuration).map(fieldsOf);
  const { filters, notes } = translateFilters(
    configuration,
    [...prepared.values()],
    findings.rejectedFilters,
  );
  const dashboardChanges = QUERY_SETTINGS.filter((key) => isSet(metadata[key])).map(
    (key) => `the dashboard's ${key} is not translated`,
  );
  for (const named of tiles) {
    const chart = prepared.get(named);
    chart?.changes.push(...dashboardChanges);
    if (chart) converter.attempt(named, () => converter.addChart(named, chart));
    else if (named.tile.type !== 'CHART') converter.addText(named);
  }
  const report = {
    charts: tiles.flatMap((named) => converter.reports.get(named) ?? []),
    notes: [
      ...notes,
      ...layout.notes,
      ...converter.notes,
      ...untranslated({ ...dashboard, ...metadata }, DASHBOARD_KEYS).map(
        (setting) => `Dashboard: ${setting} is not imported`,
      ),
    ],
  };
  const seconds = Math.min(Math.trunc(Number(metadata.refresh_frequency)) || 0, REFRESH_SECONDS_MAX);
  const description = shortened(textOf(dashboard.description), TEXT_MAX);
  const imported = [...converter.specs];
  const spec = {
    warehouseRef: { name: warehouse },
    title: shortened(textOf(dashboard.dashboard_title), TITLE_MAX) || 'From Superset',
    ...(description && { description }),
    ...(seconds > 0 && { refresh: { everySeconds: seconds } }),
    charts: imported.map(([{ tile }, chart]) => ({ ...chart, ...(tile.tab && { tab: tile.tab }) })),
    layout: layout.place(new Map(imported.map(([{ tile, name }]) => [tile.id, name]))),
    ...(filters.length > 0 && { filters }),
    ...(layout.tabs.length > 0 && { tabs: layout.tabs }),
  };
  return { spec: withImportNotes(spec, report), report, probes: converter.probes };
}
