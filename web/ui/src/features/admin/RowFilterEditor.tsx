import { useQuery } from '@tanstack/react-query';
import { runStatement } from '../../api/run.ts';
import { Plus, X } from '../../ui/icons.ts';
import { quoteIdentifier } from '../../ui/sql.ts';
import type { GrantDraft } from './roleDraft.ts';
import {
  arityOf,
  type Column,
  type Condition,
  filterSql,
  kindOf,
  OPERATORS,
  type Operator,
  operatorsOf,
  parseFilter,
  type RowFilter,
} from './rowFilter.ts';
import { ValueList } from './ValueList.tsx';

const SUGGESTIONS_MAX = 200;
const NEW_CONDITION: Condition = { column: '', operator: 'in', values: [] };

interface RowFilterEditorProps {
  grant: GrantDraft;
  columns: Column[];
  /** The grant's only table, from which values are suggested. */
  table: string | undefined;
  onChange: (fields: Pick<GrantDraft, 'filter' | 'rowFilter'>) => void;
}

/** Edits a row filter as conditions, or on request as a SQL expression. */
export function RowFilterEditor({
  grant: { filter, rowFilter },
  columns,
  table,
  onChange,
}: RowFilterEditorProps) {
  if (filter === null) {
    const parsed = parseFilter(rowFilter, columns);
    return (
      <div className="grant-lines">
        <textarea
          className="field mono"
          aria-label="Row filter expression"
          placeholder="order_id IN (SELECT id FROM orders WHERE region = user_attribute('region'))"
          rows={2}
          spellCheck={false}
          value={rowFilter}
          onChange={(event) => onChange({ filter, rowFilter: event.target.value })}
        />
        <div>
          <button
            type="button"
            className="btn ghost small"
            onClick={() =>
              onChange({
                filter: parsed ?? { join: 'AND', conditions: [] },
                rowFilter: parsed ? rowFilter : '',
              })
            }
          >
            {parsed ? 'Edit as conditions' : 'Remove the expression'}
          </button>
        </div>
      </div>
    );
  }
  const { join, conditions } = filter;
  const set = (fields: Partial<RowFilter>) =>
    onChange({ filter: { ...filter, ...fields }, rowFilter: filterSql({ ...filter, ...fields }, columns) });
  return (
    <div className="grant-lines">
      {conditions.length > 1 && (
        <select
          className="field"
          aria-label="Combine conditions"
          value={join}
          onChange={(event) => set({ join: event.target.value === 'OR' ? 'OR' : 'AND' })}
        >
          <option value="AND">Rows that match all conditions</option>
          <option value="OR">Rows that match any condition</option>
        </select>
      )}
      {conditions.map((condition, i) => (
        <ConditionRow
          key={i}
          condition={condition}
          columns={columns}
          table={table}
          onChange={(changed) =>
            set({ conditions: conditions.flatMap((each, at) => (at === i ? (changed ?? []) : each)) })
          }
        />
      ))}
      <div className="admin-list">
        {conditions.length === 0 && <span className="t2">All rows</span>}
        {columns.length > 0 && (
          <button
            type="button"
            className="btn small"
            onClick={() => set({ conditions: [...conditions, NEW_CONDITION] })}
          >
            <Plus size={12} aria-hidden="true" />
            Add condition
          </button>
        )}
        <button
          type="button"
          className="btn ghost small"
          onClick={() => onChange({ filter: null, rowFilter })}
        >
          Edit as SQL
        </button>
      </div>
    </div>
  );
}

/** Returns the most frequent values of a text column. They are only suggestions, so a failure is ignored. */
function useSuggestions(table: string | undefined, column: string, columns: Column[]): string[] {
  const kind = kindOf(column, columns);
  const name = quoteIdentifier(column);
  const sql = `SELECT ${name} FROM ${table} WHERE ${name} IS NOT NULL GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT ${SUGGESTIONS_MAX}`;
  const { data } = useQuery({
    queryKey: ['role-values', sql],
    queryFn: ({ signal }) => runStatement({ sql, origin: 'PREVIEW' }, signal),
    enabled: table !== undefined && column !== '' && kind === 'text',
  });
  return kind === 'boolean' ? ['true', 'false'] : (data?.rows.map(([value]) => String(value)) ?? []);
}

interface ConditionRowProps {
  condition: Condition;
  columns: Column[];
  table: string | undefined;
  /** Receives null when the condition is removed. */
  onChange: (condition: Condition | null) => void;
}

function ConditionRow({ condition, columns, table, onChange }: ConditionRowProps) {
  const { column, operator, values } = condition;
  const suggestions = useSuggestions(table, column, columns);
  const arity = arityOf(operator);
  const example = kindOf(column, columns) === 'time' ? '2026-01-31' : 'Value';
  const placeholder = operator === 'attribute' ? 'Attribute name' : example;
  const choose = (next: Operator) =>
    onChange({
      column,
      operator: next,
      values: values.slice(0, { none: 0, one: 1, many: Infinity }[arityOf(next)]),
    });
  return (
    <div className="grant-line">
      <select
        className="field"
        aria-label="Column"
        value={column}
        onChange={(event) => onChange({ ...NEW_CONDITION, column: event.target.value })}
      >
        {!column && <option value="">Choose a column</option>}
        {columns.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <select
        className="field"
        aria-label="Operator"
        value={operator}
        onChange={(event) => choose(event.target.value as Operator)}
      >
        {operatorsOf(column, columns).map((each) => (
          <option key={each} value={each}>
            {OPERATORS[each]}
          </option>
        ))}
      </select>
      {arity === 'many' && (
        <ValueList
          label="Value"
          placeholder={values.length > 0 ? 'Another value' : placeholder}
          values={values}
          suggestions={suggestions}
          onChange={(next) => onChange({ ...condition, values: next })}
        />
      )}
      {arity === 'one' && (
        <input
          className="field"
          aria-label="Value"
          placeholder={placeholder}
          value={values[0] ?? ''}
          onChange={({ target: { value } }) => onChange({ ...condition, values: value ? [value] : [] })}
        />
      )}
      <button
        type="button"
        className="btn ghost icon"
        aria-label="Remove condition"
        title="Remove condition"
        onClick={() => onChange(null)}
      >
        <X size={14} aria-hidden="true" />
      </button>
    </div>
  );
}
