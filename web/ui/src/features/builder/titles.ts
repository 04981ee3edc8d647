import type { QueryDimension, QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import type { ChartSpec } from '../../api/types.ts';
import { capitalized, fieldLabel, humanize, inSentence } from '../../ui/labels.ts';
import { asPeriod } from '../../ui/periods.ts';
import { measureLabel } from '../charts/columnLabels.ts';
import { GRAIN_ADJECTIVES } from '../dashboard-model/grainTitle.ts';
import { isLegacyTitle } from './legacyTitle.ts';
import { dimensionName, GRAINS, isPeriod, TITLE_MAX, WINDOW_DEFAULT } from './outputs.ts';
import type { SourceFields } from './source.ts';

type Names = Pick<SourceFields, 'fields' | 'titles'>;

const columnOf = (field: string) => field.slice(field.indexOf('.') + 1);

/**
 * Returns the noun for a field's values: its title, or else its shortest unambiguous label. `product.productName`
 * is `Product`, and `order.shipCountry` is `Ship country`.
 */
export function nounOf(field: string, { fields, titles = {} }: Names): string {
  const label = fieldLabel(field, titles);
  if (Object.hasOwn(titles, field)) return label;
  const own = humanize(columnOf(field));
  const isUnique = !fields.some(({ name }) => name !== field && humanize(columnOf(name)) === own);
  const noun = isUnique && own.includes(' ') ? own : label;
  return noun.replace(/(?<!\b(?:first|last|middle|full|given|family)) name$/i, '');
}

const plural = (noun: string) =>
  /[^aeiou]y$/.test(noun) ? `${noun.slice(0, -1)}ies` : /(s|x|ch|sh)$/.test(noun) ? `${noun}es` : `${noun}s`;

const listed = (items: string[]) =>
  [items.slice(0, -1).join(', '), items.at(-1)].filter(Boolean).join(' and ');

/** Names the rows of a query's table or model. */
const rowsNoun = ({ table, model }: StructuredQuery) =>
  inSentence(humanize((table ?? model ?? '').split(/[.~]/).at(-1)?.replaceAll('-', '_') ?? ''));

/** Names a measure without its calculation. */
function baseOf(
  { measure, aggregate = 'Count', field }: QueryMeasure,
  query: StructuredQuery,
  source: Names,
) {
  if (measure) return inSentence(fieldLabel(measure, source.titles));
  if (!field) return rowsNoun(query);
  const noun = nounOf(field, source);
  if (aggregate === 'Sum') return inSentence(noun);
  if (aggregate === 'CountDistinct' && / ID$/.test(noun))
    return plural(inSentence(noun.slice(0, -' ID'.length)));
  return inSentence(measureLabel({ aggregate, field }, { [field]: noun }));
}

/** Names the measures. A comparison or a moving average is named only in the absence of its measure. */
function subjectsOf(query: StructuredQuery, source: Names, unit: string): string[] {
  const { measures = [] } = query;
  const [first] = measures;
  // The five measures of a box plot are named by their common column.
  if (first?.field && measures.length > 2 && measures.every((m) => m.field === first.field && !m.calculation))
    return [inSentence(nounOf(first.field, source))];
  const plain = measures.filter((m) => !m.calculation).map((m) => baseOf(m, query, source));
  const subjects = measures.map((measure) => {
    const base = baseOf(measure, query, source);
    if (!measure.calculation) return base;
    const accompanies = plain.includes(base);
    return {
      Share: `share of ${base}`,
      RunningTotal: `cumulative ${base}`,
      MovingAverage: accompanies ? base : `${measure.periods ?? WINDOW_DEFAULT}-${unit} average of ${base}`,
      PreviousPeriod: accompanies ? base : `previous ${base}`,
      Change: `change in ${base}`,
      PercentChange: `% change in ${base}`,
    }[measure.calculation];
  });
  return subjects.length > 0 ? [...new Set(subjects)] : [rowsNoun(query)];
}

function groupingOf({ field, grain, top }: QueryDimension, source: Names): string {
  const noun = inSentence(grain ? GRAINS[grain] : nounOf(field, source));
  // Nothing else on the card reports the values that a top N without Other omits.
  return top?.other === false ? `${noun} (${top.ascending ? 'bottom' : 'top'} ${top.count})` : noun;
}

function phraseOf(type: ChartSpec['type'], query: StructuredQuery, source: Names): string {
  const { measures = [], totals } = query;
  const isAcross = (dimension: QueryDimension) =>
    Number(totals?.columns?.includes(dimensionName(dimension)) ?? false);
  const dimensions = query.ungrouped
    ? []
    : [...(query.dimensions ?? [])].sort((a, b) => isAcross(a) - isAcross(b));
  const axis = dimensions.find(isPeriod);
  const period = asPeriod(axis?.grain);
  const unit = period?.toLowerCase() ?? 'period';
  const subjects = subjectsOf(query, source, unit);
  const subject = listed(subjects);
  const by = (list: QueryDimension[]) =>
    list.length > 0 ? ` by ${listed(list.map((dimension) => groupingOf(dimension, source)))}` : '';
  if (!period || axis?.top || totals || type === 'PivotTable') return subject + by(dimensions);
  const others = by(dimensions.filter((dimension) => dimension !== axis));
  if (type === 'BigNumber') return `${subject} in the latest ${unit}`;
  if (measures.every((m) => m.calculation === 'RunningTotal' || m.calculation === 'MovingAverage'))
    return subject + others;
  return /^(share|cumulative|previous|\d+-)/.test(subject)
    ? subject + by(dimensions)
    : `${GRAIN_ADJECTIVES[period]} ${subject}${others}`;
}

/** Generates the title of a chart with a structured query, such as `Monthly revenue by category`. */
export const titleOf = ({ type, structuredQuery = {} }: ChartSpec, source: Names) =>
  capitalized(phraseOf(type, structuredQuery, source)).slice(0, TITLE_MAX);

/** Whether the builder generated a chart's title, which then follows the query. */
export function hasGeneratedTitle(chart: ChartSpec, source: Names): boolean {
  const { title, structuredQuery: query } = chart;
  return !title || (query !== undefined && (title === titleOf(chart, source) || isLegacyTitle(title, query)));
}
