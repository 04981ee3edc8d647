import { ChevronDown, ChevronRight } from '../../ui/icons.ts';
import { measureName, type ResultData } from './data.ts';
import type { Pivot, PivotGroup, PivotHeader } from './pivot.ts';
import { pinned } from './usePinnedTotals.ts';

/** The visible rows or columns of a pivot table. */
export interface Folding {
  lines: PivotGroup[];
  /** The headers that start at each line. */
  headers: PivotHeader[][];
  collapsed: ReadonlySet<string>;
  toggle: (key: string) => void;
}

interface PivotHeaderCellProps {
  scope: 'row' | 'col';
  header: PivotHeader;
  folding: Folding;
  /** The number of table columns for each line. */
  width?: number;
  /** Whether this is the header of the total columns, which stay in view. */
  isTotal?: boolean;
}

/** The header of a value, group or total. A group's header is a button that collapses it. */
export function PivotHeaderCell({ scope, header, folding, width = 1, isTotal }: PivotHeaderCellProps) {
  const { label, lines, levels, level, group } = header;
  const expanded = group !== undefined && !folding.collapsed.has(group.key);
  const Chevron = expanded ? ChevronDown : ChevronRight;
  return (
    <th
      scope={scope}
      rowSpan={scope === 'row' ? lines : levels}
      colSpan={scope === 'row' ? levels : lines * width}
      className={`level-${level}${expanded || width > 1 ? ' group' : ''}`}
      {...(isTotal && pinned(width - 1))}
    >
      {group ? (
        <button type="button" aria-expanded={expanded} onClick={() => folding.toggle(group.key)}>
          <Chevron size={12} aria-hidden="true" />
          {label}
        </button>
      ) : (
        label
      )}
    </th>
  );
}

interface PivotHeadProps {
  table: Pivot;
  data: ResultData;
  columns: Folding;
}

/** A header row for each column field, and one for the measures unless the title can stand for it. */
export function PivotHead({ table, data, columns }: PivotHeadProps) {
  const { fields } = table.columns;
  const named = table.measures.length > 1 || fields.length === 0;
  const corners = table.rows.fields.map((at, level) => (
    <th key={at} scope="col" rowSpan={fields.length + Number(named)} className={`corner level-${level}`}>
      {measureName(data, at)}
    </th>
  ));
  return (
    <thead>
      {fields.map((at, level) => (
        <tr key={at}>
          {level === 0 && corners}
          {columns.lines.map((line, i) => {
            const header = columns.headers[i]?.find((other) => other.level === level);
            const props = {
              folding: columns,
              width: table.measures.length,
              isTotal: line === table.columns.root,
            };
            return header && <PivotHeaderCell key={line.key} scope="col" header={header} {...props} />;
          })}
        </tr>
      ))}
      {named && (
        <tr>
          {fields.length === 0 && corners}
          {columns.lines.flatMap((line) =>
            table.measures.map(({ at, title }, k) => (
              <th
                key={`${line.key} ${at}`}
                scope="col"
                {...(line === table.columns.root && fields.length > 0 && pinned(k))}
              >
                {title}
              </th>
            )),
          )}
        </tr>
      )}
    </thead>
  );
}
