import { locale, setLocale } from '../../ui/format.ts';
import { isNumber, isTime, labelOf, type ResultData } from './data.ts';

/** A chart's options name values by their labels in this locale, so that they apply for every viewer. */
const STORED_LOCALE = 'en-GB';

const byResult = new WeakMap<ResultData, Map<number, Map<string, string>>>();

function translate(data: ResultData, at: number): Map<string, string> {
  const viewer = locale();
  if (viewer === STORED_LOCALE || !(isTime(data, at) || isNumber(data, at))) return new Map();
  const rows = [...new Map(data.rows.map((row) => [labelOf(data, row, at), row]))];
  setLocale(STORED_LOCALE);
  try {
    return new Map(rows.map(([label, row]) => [label, labelOf(data, row, at)]));
  } finally {
    setLocale(viewer);
  }
}

/** Returns the form in which a chart's options name the value of column `at` that the viewer sees as `label`. */
export function storedLabel(data: ResultData, at: number, label: string): string {
  const columns = byResult.get(data) ?? new Map<number, Map<string, string>>();
  byResult.set(data, columns);
  const labels = columns.get(at) ?? translate(data, at);
  columns.set(at, labels);
  return labels.get(label) ?? label;
}
