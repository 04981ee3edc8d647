import type { ChartSpec, FilterSpec, ResultColumn } from '../../../api/types.ts';
import { SelectField } from './fields.tsx';

type CrossFilter = ChartSpec['crossFilter'];

interface CrossFilterFieldProps {
  value: CrossFilter;
  columns: ResultColumn[];
  filters: FilterSpec[];
  onChange: (crossFilter: CrossFilter) => void;
}

/** Chooses the dashboard filter that a click on a mark sets. */
export function CrossFilterField({ value, columns, filters, onChange }: CrossFilterFieldProps) {
  const isSet = (filter: FilterSpec, column: ResultColumn) =>
    value?.filter === filter.name && value.field === column.name;
  return (
    <SelectField
      label="Cross-filter"
      value={value && `${value.filter}\n${value.field}`}
      onChange={(choice) => {
        const [filter, field] = choice?.split('\n') ?? [];
        onChange(filter && field ? { filter, field } : undefined);
      }}
    >
      <option value="">Automatic</option>
      {filters.flatMap((filter) =>
        columns
          .filter((column) => fitsFilter(filter, column) || isSet(filter, column))
          .map((column) => (
            <option key={`${filter.name} ${column.name}`} value={`${filter.name}\n${column.name}`}>
              {`${filter.title ?? filter.name} by ${column.name}`}
            </option>
          )),
      )}
    </SelectField>
  );
}

/**
 * Whether a result column can set a filter: it has the name of a column that the filter restricts, or it is a
 * date or timestamp and the filter is a date range.
 */
function fitsFilter(filter: FilterSpec, column: ResultColumn): boolean {
  if (filter.type === 'DateRange') return /^(DATE|TIMESTAMP)/i.test(column.type);
  return filter.targets.some((target) => target.column?.toLowerCase() === column.name.toLowerCase());
}
