import type { ChartSpec } from '../../api/types.ts';
import type { TableColumn } from '../../ui/DataTable.tsx';
import { typeKind } from '../../ui/format.ts';
import { columnAt, encoded, type ResultData } from './data.ts';

/** Returns the columns that a Table chart lists, or all columns if it lists none or `all` is set. */
export function tableColumns(spec: ChartSpec, data: ResultData, all = false): TableColumn[] {
  const listed = all ? [] : (spec.columns ?? []);
  if (listed.length > 0) {
    return listed
      .map((c) => ({
        at: columnAt(data, c.name),
        title: (c.title ?? c.name) + (c.format?.unit ? `, ${c.format.unit}` : ''),
        name: c.name,
        type: '',
        format: c.format ?? null,
        bar: c.bar ?? false,
      }))
      .filter((c) => c.at >= 0)
      .map((c) => ({ ...c, type: data.columns[c.at]?.type ?? '' }));
  }
  const e = encoded(spec, data);
  const measures = new Set([...e.y, e.value, e.compare]);
  return data.columns.map((c, at) => ({
    at,
    title: c.name,
    type: c.type,
    format: spec.format && measures.has(at) && typeKind(c.type) === 'number' ? spec.format : null,
  }));
}
