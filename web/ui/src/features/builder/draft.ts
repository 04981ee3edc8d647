import type { StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec, Encoding } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import { applicableDisplay } from '../charts/display.ts';
import { isSame } from '../resources/changes.ts';
import { fieldsFor } from '../structured-query/fields.ts';
import { isComplete } from '../structured-query/filters.ts';
import { patched } from '../structured-query/patch.ts';
import { defaultQuery, groupedQuery, pointsQuery } from './defaults.ts';
import { isRegion } from './geography.ts';
import { appearanceOf, type ChartKind, KINDS, kindNamed, kindOf, suggestKind, unencoded } from './kinds.ts';
import { convertLegacySql } from './legacySql.ts';
import { dimensionName, isCycle, isPeriod, measureName, outputNames, queryShape } from './outputs.ts';
import { type StructuredChart, withPresets } from './presets.ts';
import { withDimension, withOutputs, withValidReferences } from './queryEdits.ts';
import type { SourceFields } from './source.ts';
import { hasGeneratedTitle, titleOf } from './titles.ts';

/** A chart while it is edited. Its query may have incomplete filters; `chartOf` returns the valid chart. */
export interface Draft {
  chart: ChartSpec;
  /** The kind that the user chose. It is used whenever it fits; without it, the builder suggests one. */
  chosen: ChartKind | null;
  /** A pivot's query always has `totals` here, because `totals.columns` names its column fields. */
  hidesTotals?: boolean;
  /** The title that the builder generated last. The labels from which it did may have changed since. */
  generatedTitle?: string;
}

/** Chart types that render every row separately, so they accept any dimensions, and ungrouped rows. */
const ROW_TYPES: ChartSpec['type'][] = ['Table', 'Scatter', 'PointMap'];

/** Opens a chart. SQL that an earlier builder generated becomes a structured query. */
export function draftOf(given: ChartSpec, isNew = false): Draft {
  const chosen = isNew ? null : (kindOf(given) ?? null);
  const query = given.structuredQuery ?? convertLegacySql(given.sql ?? '');
  if (!query) return { chart: given, chosen };
  const chart = patched(given, { sql: undefined, structuredQuery: query });
  if (chart.type !== 'PivotTable' || query.totals) return { chart, chosen };
  const { x, columns = [] } = chart.encoding ?? {};
  const totals = { columns: [...(x ? [x] : []), ...columns] };
  return { chart: { ...chart, structuredQuery: { ...query, totals } }, chosen, hidesTotals: true };
}

const orNone = <T>(list: T[] | undefined) => (list?.length ? list : undefined);

/** Returns the chart that is previewed and saved. */
export function chartOf({ chart, hidesTotals }: Draft): ChartSpec {
  const query = chart.structuredQuery;
  const { crossFilter } = chart;
  const marked = query?.dimensions?.map(dimensionName) ?? [];
  const isMarked = (column: string) =>
    !query || marked.includes(column) || (query.ungrouped && marked.length === 0);
  return patched(chart, {
    display: applicableDisplay(chart),
    links: chart.links?.map((link) =>
      patched(link, { filters: orNone(link.filters?.filter(({ field }) => !field || isMarked(field))) }),
    ),
    crossFilter:
      query && crossFilter && !outputNames(query).includes(crossFilter.field) ? undefined : crossFilter,
    structuredQuery:
      query &&
      patched(query, {
        dimensions: orNone(query.dimensions),
        measures: orNone(query.measures),
        filters: orNone(query.filters?.filter(isComplete)),
        sort: orNone(query.sort),
        totals: hidesTotals && chart.type === 'PivotTable' ? undefined : query.totals,
      }),
  });
}

/**
 * Returns the dimensions that a kind cannot display. Keeping one would map several rows to the same bar or
 * point.
 */
function surplusDimensions(kind: ChartKind, query: StructuredQuery, { fields }: SourceFields) {
  const shape = queryShape(query, fields);
  return ROW_TYPES.includes(kind.type)
    ? []
    : unencoded(shape.groups, appearanceOf(kind, shape).encoding ?? {});
}

const fits = (kind: ChartKind, query: StructuredQuery, source: SourceFields) =>
  (!query.ungrouped || ROW_TYPES.includes(kind.type)) &&
  kind.fits(queryShape(query, source.fields)) &&
  surplusDimensions(kind, query, source).length === 0;

function kindFor(query: StructuredQuery, source: SourceFields, chosen: ChartKind | null): ChartKind {
  const suggested = suggestKind(queryShape(query, source.fields), query.dimensions?.some(isCycle));
  const isListing = query.ungrouped && suggested.type !== 'PointMap';
  const candidates = [...(chosen ? [chosen] : []), ...(isListing ? [] : [suggested])];
  return candidates.find((kind) => fits(kind, query, source)) ?? kindNamed('Table');
}

/** Gives a pivot table its totals, with the years or quarters or else the last dimension across, and removes them from other charts. */
function withTotalsFor({ type }: ChartKind, query: StructuredQuery): StructuredQuery {
  const { totals, dimensions = [] } = query;
  if (type === 'PivotTable') {
    const across =
      dimensions.find(({ grain }) => grain === 'Year' || grain === 'Quarter') ?? dimensions.at(-1);
    const last = across && dimensions.length > 1 ? [dimensionName(across)] : [];
    return { ...query, totals: { ...totals, columns: totals?.columns ?? last } };
  }
  const keeps = type === 'Table' && totals && dimensions.length > 0;
  return patched(query, { totals: keeps ? patched(totals, { columns: undefined }) : undefined });
}

function pivotEncoding({ dimensions = [], measures = [], totals }: StructuredQuery): Encoding {
  const names = dimensions.map(dimensionName);
  const [x, ...columns] = names.filter((name) => totals?.columns?.includes(name));
  const y = names.filter((name) => !totals?.columns?.includes(name));
  const [value, ...values] = measures.map(measureName);
  return patched<Encoding>({}, { x, columns: orNone(columns), y: orNone(y), value, values: orNone(values) });
}

/** Totals allow no limit, and only dimensions can be sorted: a measure then ranks the outermost row field. */
function validWithTotals(chart: StructuredChart): StructuredChart {
  const query = chart.structuredQuery;
  const names = (query.dimensions ?? []).map(dimensionName);
  const by = names.find((name) => !query.totals?.columns?.includes(name)) ?? names[0] ?? '';
  const sorts = query.sort?.map((sort) => (names.includes(sort.by) ? sort : { ...sort, by, total: sort.by }));
  const sort = sorts?.filter((item, i) => sorts.findIndex((other) => other.by === item.by) === i);
  return patched(chart, {
    limit: undefined,
    structuredQuery: withValidReferences(patched(query, { sort, limit: undefined })),
  });
}

/** The parts of a query that determine its chart's encoding. */
const layoutOf = (query: StructuredQuery) => [
  query.dimensions?.map((d) => [dimensionName(d), d.field, d.binWidth !== undefined]) ?? [],
  query.measures?.map(measureName) ?? [],
  query.totals?.columns ?? [],
  query.ungrouped ?? false,
];

function redrawn(draft: Draft, given: StructuredQuery, source: SourceFields): StructuredChart {
  const kind = kindFor(given, source, draft.chosen);
  const query = withTotalsFor(kind, given);
  const chart = {
    ...draft.chart,
    ...appearanceOf(kind, queryShape(query, source.fields), draft.chart.display),
    ...(kind.type === 'PivotTable' && { encoding: pivotEncoding(query) }),
    structuredQuery: query,
  };
  return withPresets(draft.chart.structuredQuery ? (draft.chart as StructuredChart) : null, chart);
}

/** Whether the title of a draft is generated, so that it changes with the query. */
const followsQuery = ({ chart, generatedTitle }: Draft, source: SourceFields) =>
  chart.title === generatedTitle || hasGeneratedTitle(chart, source);

/** Applies a query. The type and encoding are chosen anew if its columns differ, or with `redraw`. */
export function withQuery(draft: Draft, query: StructuredQuery, source: SourceFields, redraw = false): Draft {
  const { structuredQuery: before, title } = draft.chart;
  const keeps = before && !redraw && isSame(layoutOf(before), layoutOf(query));
  const next = keeps ? { ...draft.chart, structuredQuery: query } : redrawn(draft, query, source);
  const hasTotals = next.structuredQuery.totals && !(draft.hidesTotals && next.type === 'PivotTable');
  const generatedTitle = titleOf(next, source);
  const isRetitled =
    followsQuery(draft, source) &&
    (!before || !title || title === draft.generatedTitle || titleOf(draft.chart, source) !== generatedTitle);
  const chart = patched<ChartSpec>(hasTotals ? validWithTotals(next) : next, {
    sql: undefined,
    title: isRetitled ? generatedTitle : title,
  });
  return { ...draft, chart, ...(isRetitled && { generatedTitle }) };
}

/** Gives a box plot its five measures, and leaves only the median when the user chooses another kind. */
function withMeasuresFor(kind: ChartKind, query: StructuredQuery, { fields }: SourceFields): StructuredQuery {
  const { dimensions = [], measures = [] } = query;
  const isBox = isSame(
    measures.map((m) => m.aggregate),
    kindNamed('Box plot').measures,
  );
  if (!kind.measures)
    return isBox && kind.type !== 'Table' ? withOutputs(query, dimensions, measures.slice(2, 3)) : query;
  const numbers = fieldsFor('Median', fields).map((field) => field.name);
  const field = measures.map((m) => m.field).find((name) => numbers.includes(name ?? '')) ?? numbers[0];
  return field && !isBox
    ? withOutputs(
        query,
        dimensions,
        kind.measures.map((aggregate) => ({ aggregate, field })),
      )
    : query;
}

/** Adapts a query to a kind as far as its source allows. */
function queryForKind(kind: ChartKind, original: StructuredQuery, source: SourceFields): StructuredQuery {
  const { fields } = source;
  if (kind.type === 'PointMap' && !fits(kind, original, source))
    return pointsQuery(original, fields) ?? original;
  const grouped =
    original.ungrouped && !ROW_TYPES.includes(kind.type) ? groupedQuery(original, source) : original;
  let query = withMeasuresFor(kind, grouped, source);
  const region = fields.find(
    (field) => !field.hidden && isRegion(field.name) && typeKind(field.type) === 'text',
  );
  if (kind.type === 'RegionMap' && region && !query.dimensions?.some((d) => isRegion(d.field)))
    query = withDimension(query, 0, { field: region.name });
  // A gauge starts with the total instead of a bar for each period.
  if (kind.type === 'Gauge' && query.dimensions?.length === 1 && query.dimensions.some(isPeriod))
    query = withDimension(query, 0, null);
  if (!kind.fits(queryShape(query, fields))) return query;
  for (const name of surplusDimensions(kind, query, source))
    query = withDimension(query, (query.dimensions ?? []).map(dimensionName).indexOf(name), null);
  const [first] = query.dimensions ?? [];
  return kind.type === 'Calendar' && first
    ? withDimension(query, 0, { field: first.field, grain: 'Day' })
    : query;
}

/** Returns the kinds that fit a query, or to which it can be adapted. */
export const availableKinds = (query: StructuredQuery, source: SourceFields) =>
  KINDS.filter((kind) => fits(kind, queryForKind(kind, query, source), source));

export function withKind(draft: Draft, kind: ChartKind, source: SourceFields): Draft {
  const query = queryForKind(kind, draft.chart.structuredQuery ?? {}, source);
  return withQuery({ ...draft, chosen: kind }, query, source, true);
}

/**
 * Opens a chart that may lack its type and encoding, as from a link or a drill-down. `source` has the fields of
 * its structured query.
 */
export function completedDraft(given: Partial<ChartSpec>, source: SourceFields): Draft {
  const opened = draftOf(
    patched<ChartSpec>(
      { name: 'chart', type: 'Table' },
      { ...given, name: given.name ?? 'chart', type: given.type ?? 'Table' },
    ),
    !given.type,
  );
  const { structuredQuery: query, ...chart } = opened.chart;
  if (!query || isDrawable(given)) return opened;
  const isEmpty = !query.dimensions?.length && !query.measures?.length && !query.ungrouped;
  return withQuery({ chart, chosen: opened.chosen }, isEmpty ? defaultQuery(query, source) : query, source);
}

/** Whether a chart has its type and encoding. */
export const isDrawable = ({ type, encoding }: Partial<ChartSpec>) =>
  type === 'Table' || (!!type && !!encoding);

/** Starts over with another source. Only a title that the user wrote and the chart's place are retained. */
export function withSource(
  draft: Draft,
  query: StructuredQuery,
  source: SourceFields,
  previous = source,
): Draft {
  const { name, tab, subtitle, ignoreFilters } = draft.chart;
  const title = followsQuery(draft, previous) ? undefined : draft.chart.title;
  const blank = patched<ChartSpec>({ name, type: 'Table' }, { title, tab, subtitle, ignoreFilters });
  return withQuery({ chart: blank, chosen: null }, query, source);
}
