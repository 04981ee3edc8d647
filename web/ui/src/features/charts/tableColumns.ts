import type { TableColumn } from '../../ui/DataTable.tsx';
import { typeKind } from '../../ui/format.ts';
import { columnAt, type RenderSpec, type ResultData } from './data.ts';
import { specOf } from './measures.ts';

/** Returns the columns that a Table chart lists, or all columns if it lists none or `all` is set. `spec` must have resolved formats. */
export function tableColumns(spec: RenderSpec, data: ResultData, all = false): TableColumn[] {
  const formatOf = (at: number) => {
    const { format } = specOf({ name: spec.name, type: spec.type, formats: spec.formats }, data, at);
    return format && Object.keys(format).length > 0 && typeKind(data.columns[at]?.type ?? '') === 'number'
      ? format
      : null;
  };
  const listed = all ? [] : (spec.columns ?? []);
  if (listed.length > 0) {
    return listed
      .map((c) => ({
        at: columnAt(data, c.name),
        title: (c.title ?? c.name) + (c.format?.unit ? `, ${c.format.unit}` : ''),
        name: c.name,
        type: '',
        format: c.format ?? (spec.structuredQuery ? formatOf(columnAt(data, c.name)) : null),
        bar: c.bar ?? false,
      }))
      .filter((c) => c.at >= 0)
      .map((c) => ({ ...c, type: data.columns[c.at]?.type ?? '' }));
  }
  return data.columns.map((c, at) => ({ at, title: c.name, type: c.type, format: formatOf(at) }));
}
