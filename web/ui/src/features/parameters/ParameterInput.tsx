import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useId } from 'react';
import { runStatement } from '../../api/run.ts';
import type { NotebookSpec } from '../../api/types.ts';
import './parameters.css';

export type Parameter = NonNullable<NotebookSpec['parameters']>[number];
/** The settings under which a notebook's queries run. */
export type QueryScope = Pick<NotebookSpec, 'namespace' | 'computeClusterRef'>;

export const OPTIONS_MAX = 1000;
const INPUTS = { Text: 'text', Number: 'number', Date: 'date', Timestamp: 'datetime-local', Boolean: 'text' };

/** Returns a parameter's value in the format of its HTML input. */
const inputValue = ({ type, default: value }: Parameter) =>
  type === 'Timestamp' ? (value ?? '').replace(' ', 'T').slice(0, 19) : (value ?? '');

/** Runs the query of a drop-down list. As a subquery, another user's statement cannot modify data. */
async function loadOptions(sql: string, scope: QueryScope, signal: AbortSignal): Promise<string[]> {
  const { rows } = await runStatement(
    {
      sql: `SELECT * FROM (\n${sql.trimEnd().replace(/;$/, '')}\n)`,
      namespace: scope.namespace ?? null,
      cluster: scope.computeClusterRef?.name ?? null,
      rowsMax: OPTIONS_MAX + 1,
    },
    signal,
  );
  return rows.map(([value]) => String(value ?? ''));
}

interface ParameterInputProps {
  label: ReactNode;
  /** The parameter, with its current value as the default. */
  parameter: Parameter;
  scope: QueryScope;
  onChange: (value: string) => void;
}

/** An input for the type of a notebook parameter, or its drop-down list. An empty input means no value. */
export function ParameterInput({ label, parameter, scope, onChange }: ParameterInputProps) {
  const id = useId();
  const { optionsSql = '', type } = parameter;
  const loaded = useQuery({
    queryKey: ['parameter-options', optionsSql, scope.namespace, scope.computeClusterRef?.name],
    queryFn: ({ signal }) => loadOptions(optionsSql, scope, signal),
    enabled: optionsSql !== '',
    retry: false,
  });
  const truncated = (loaded.data?.length ?? 0) > OPTIONS_MAX;
  const listed = parameter.options?.length
    ? parameter.options
    : type === 'Boolean'
      ? ['true', 'false']
      : null;
  // If the list is unavailable or incomplete, the value is typed instead.
  const options = optionsSql ? (loaded.error || truncated ? null : (loaded.data ?? [])) : listed;
  const problem = truncated ? `The list has more than ${OPTIONS_MAX} rows.` : loaded.error?.message;
  const value = parameter.default ?? '';
  return (
    <div className="value-input">
      <label htmlFor={id}>{label}</label>
      {options ? (
        <select id={id} className="field" value={value} onChange={(event) => onChange(event.target.value)}>
          {[...new Set(['', ...options, value])].map((option) => (
            <option key={option} value={option}>
              {option || 'no value'}
            </option>
          ))}
        </select>
      ) : (
        <input
          id={id}
          className="field"
          type={INPUTS[type]}
          step={type === 'Number' ? 'any' : 1}
          placeholder="no value"
          maxLength={1000}
          value={inputValue(parameter)}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
      {problem && (
        <span className="xs warn" role="status">
          No drop-down list. {problem}
        </span>
      )}
    </div>
  );
}
