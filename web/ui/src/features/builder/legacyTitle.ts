import type { QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import type { Aggregate } from '../structured-query/fields.ts';
import { type Calculation, GRAINS, TITLE_MAX } from './outputs.ts';

const words = (name: string) => name.replaceAll(/[_.]/g, ' ');

const SUBJECTS: Record<Aggregate, string> = {
  Count: 'count of',
  CountDistinct: 'distinct',
  Sum: 'sum of',
  Average: 'average',
  Median: 'median',
  Min: 'lowest',
  Max: 'highest',
  P25: 'first quartile of',
  P75: 'third quartile of',
  P90: 'p90 of',
};

const PREFIXES: Partial<Record<Calculation, string>> = {
  Share: 'share of',
  RunningTotal: 'running total of',
  PreviousPeriod: 'previous',
  Change: 'change of',
  PercentChange: '% change of',
};

function titleOf({ table, model, dimensions = [], measures = [], ungrouped }: StructuredQuery): string {
  const rows = words((table ?? model ?? '').split(/[.~]/).at(-1) ?? '').replaceAll('-', ' ');
  const subject = ({ measure, aggregate = 'Count', field, calculation }: QueryMeasure) => {
    const plain = measure
      ? words(measure)
      : field
        ? `${SUBJECTS[aggregate]} ${words(field).toLowerCase()}`
        : rows;
    return calculation ? `${PREFIXES[calculation]} ${plain}` : plain;
  };
  // The five measures of a box plot are named by their common column.
  const common =
    measures.length > 2 && measures.every((m) => m.field === measures[0]?.field) && measures[0]?.field;
  const subjects = common ? words(common) : measures.map(subject).join(', ');
  const by = dimensions.map(({ field, grain }) => (grain ? GRAINS[grain].toLowerCase() : words(field)));
  const title = `${subjects || rows}${by.length > 0 && !ungrouped ? ` by ${by.join(' and ')}` : ''}`;
  return (title.charAt(0).toUpperCase() + title.slice(1)).slice(0, TITLE_MAX);
}

/** Whether an earlier builder generated a title for a query. The earliest wrote "mean" for "average". */
export function isLegacyTitle(title: string, query: StructuredQuery): boolean {
  const normal = (text: string) => text.toLowerCase().replaceAll('mean ', 'average ');
  return normal(title) === normal(titleOf(query));
}
