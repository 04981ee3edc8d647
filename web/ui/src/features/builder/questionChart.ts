import type { ChartSpec } from '../../api/types.ts';
import { limitsCategories } from '../charts/plan.ts';
import { KINDS, type Kind, lookOf, type Shape, shapeOf, suggest, unencoded } from './kinds.ts';
import { CYCLES, columnNames, type Question, questionOf, sqlOf, titleOf } from './question.ts';
import { columnsOf, type KnownField, LIMIT, numbersOf } from './start.ts';

/** The default row limit of a treemap with two groups. */
const PAIRS = 100;
/** A box plot has five measures. Switching to another kind retains only the median. */
const BOX_FIGURES = 5;
/** Types that render each row separately, whatever its groups. */
const ROW_TYPES: ChartSpec['type'][] = ['Table', 'Scatter', 'PointMap'];

export const questionShape = (question: Question, fields: KnownField[]) =>
  shapeOf(columnsOf(question, fields), columnNames(question).slice(0, question.groups.length));

/** Returns the builder query of a chart, with the SQL's limit or else the chart's; null for custom SQL. */
export function chartQuestion(chart: ChartSpec): Question | null {
  const question = questionOf(chart.sql ?? '');
  return question && { ...question, limit: question.limit ?? chart.limit ?? null };
}

/** Returns the groups that a kind cannot encode. Each would put several rows on one mark. */
const surplusGroups = (kind: Kind, shape: Shape) =>
  ROW_TYPES.includes(kind.type) ? [] : unencoded(shape.groups, lookOf(kind, shape).encoding ?? {});

const isCycle = (question: Question) =>
  question.groups.some((group) => (CYCLES as readonly string[]).includes(group.grain ?? ''));

function kindFor(question: Question, shape: Shape, chosen: Kind | null): Kind {
  const candidates = [...(chosen?.fits(shape) ? [chosen] : []), suggest(shape, isCycle(question))];
  const table = KINDS.find((kind) => kind.type === 'Table') as Kind;
  return candidates.find((kind) => surplusGroups(kind, shape).length === 0) ?? table;
}

/**
 * Applies a builder query to a chart, rendered as `chosen` if that kind fits the columns. The limit belongs
 * to the chart, not to the SQL: the chart needs the remaining rows for shares, Other and "first 10 of 29".
 */
export function answered(
  chart: ChartSpec,
  question: Question,
  fields: KnownField[],
  chosen: Kind | null,
): ChartSpec {
  const before = questionOf(chart.sql ?? '');
  const shape = questionShape(question, fields);
  const look = lookOf(kindFor(question, shape, chosen), shape);
  const { category: _category, limit, ...plain } = question;
  const category = columnNames(question).indexOf(look.encoding?.x ?? '');
  const whole = question.groups.length > 1 && limitsCategories(look.type);
  // Preserve a title that the user wrote.
  const own = chart.title && !(before && chart.title === titleOf(before));
  const { query: _query, limit: _limit, ...rest } = chart;
  return {
    ...rest,
    ...look,
    ...(limit !== null && question.groups.length > 0 && { limit }),
    sql: sqlOf({ ...plain, limit: null, ...(whole && { category }) }),
    title: own ? (chart.title ?? '') : titleOf(question),
  };
}

/** Returns the column that a box plot summarizes; undefined if the table has no numeric column. */
export const measured = (question: Question, fields: KnownField[]) =>
  question.measures.find((measure) => measure.column)?.column ?? numbersOf(fields)[0]?.name;

/** Removes the groups that a kind cannot encode, so that the query aggregates over them. */
function regrouped(kind: Kind, question: Question, fields: KnownField[]): Question {
  const surplus = surplusGroups(kind, questionShape(question, fields));
  const names = columnNames(question);
  const groups = question.groups.filter((_, i) => !surplus.includes(names[i] ?? ''));
  const byDay = kind.type === 'Calendar';
  return { ...question, groups: byDay ? groups.map(({ column }) => ({ column, grain: 'day' })) : groups };
}

/** Adapts the groups, order and measures of a builder query to a chart kind. */
export function questionFor(kind: Kind, given: Question, fields: KnownField[]): Question {
  const column = kind.measures && measured(given, fields);
  const left =
    given.measures.length === BOX_FIGURES && !kind.measures ? given.measures.slice(2, 3) : given.measures;
  const measures = column ? (kind.measures ?? []).map((aggregate) => ({ aggregate, column })) : left;
  const question = regrouped(kind, { ...given, measures }, fields);
  if (kind.type === 'BigNumber') return { ...question, order: 'newest', limit: null };
  if (kind.type === 'Pie') return { ...question, order: 'largest', limit: null };
  if (kind.is?.horizontal || kind.type === 'Funnel' || kind.type === 'Treemap') {
    const pairs = kind.type === 'Treemap' && question.groups.length > 1;
    return { ...question, order: 'largest', limit: question.limit ?? (pairs ? PAIRS : LIMIT) };
  }
  return { ...question, order: 'groups', limit: kind.measures ? 2 * LIMIT : null };
}
