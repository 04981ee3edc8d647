import { useState } from 'react';
import { OPTIONS_MAX, ParameterInput, type QueryScope } from '../parameters/ParameterInput.tsx';
import type { Parameter } from './notebook.ts';

const TYPES: Parameter['type'][] = ['Text', 'Number', 'Date', 'Timestamp', 'Boolean'];
const SOURCES = {
  typed: 'Input field',
  options: 'Drop-down list of values',
  optionsSql: 'Drop-down list from a query',
};
type Source = keyof typeof SOURCES;

interface ParameterFormProps {
  parameter: Parameter;
  scope: QueryScope;
  onChange: (parameter: Parameter) => void;
  onRemove: () => void;
}

/** Edits the definition of a parameter. */
export function ParameterForm({ parameter, scope, onChange, onRemove }: ParameterFormProps) {
  return (
    <div className="save-form">
      <label>
        <span className="sm t2">Name (used in queries as $name)</span>
        <input
          className="field mono"
          defaultValue={parameter.name}
          maxLength={63}
          onBlur={(event) => {
            const name = event.target.value.toLowerCase().replace(/[^a-z0-9_]+/g, '_');
            if (/^[a-z]/.test(name) && name !== parameter.name) onChange({ ...parameter, name });
          }}
        />
      </label>
      <label>
        <span className="sm t2">Type</span>
        <select
          className="field"
          value={parameter.type}
          onChange={(event) =>
            onChange({ ...parameter, type: event.target.value as Parameter['type'], default: undefined })
          }
        >
          {TYPES.map((type) => (
            <option key={type}>{type}</option>
          ))}
        </select>
      </label>
      <OptionFields parameter={parameter} onChange={onChange} />
      <ParameterInput
        label={<span className="sm t2">Default</span>}
        parameter={parameter}
        scope={scope}
        onChange={(value) => onChange({ ...parameter, default: value || undefined })}
      />
      <button type="button" className="btn danger" onClick={onRemove}>
        Remove
      </button>
    </div>
  );
}

function OptionFields({ parameter, onChange }: Pick<ParameterFormProps, 'parameter' | 'onChange'>) {
  const { options, optionsSql, ...plain } = parameter;
  const [source, setSource] = useState<Source>(
    optionsSql ? 'optionsSql' : options?.length ? 'options' : 'typed',
  );
  const [tooMany, setTooMany] = useState(false);
  // A query is applied on request, so that an unfinished one does not run.
  const [sql, setSql] = useState(optionsSql ?? '');
  const setOptions = (text: string) => {
    const values = [...new Set(text.split('\n').map((line) => line.trim()))].filter(Boolean);
    const fits = values.length <= OPTIONS_MAX && values.every((value) => value.length <= OPTIONS_MAX);
    setTooMany(!fits);
    if (fits) onChange({ ...plain, ...(values.length > 0 && { options: values }) });
  };
  const applySql = () => onChange({ ...plain, ...(sql.trim() && { optionsSql: sql.trim() }) });
  return (
    <>
      <label>
        <span className="sm t2">Control</span>
        <select
          className="field"
          value={source}
          onChange={(event) => {
            setSource(event.target.value as Source);
            onChange(plain);
          }}
        >
          {Object.entries(SOURCES).map(([name, label]) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </select>
      </label>
      {source === 'options' && (
        <label>
          <span className="sm t2">Values, one per line</span>
          <textarea
            className="field"
            rows={4}
            defaultValue={options?.join('\n')}
            onChange={(event) => setOptions(event.target.value)}
          />
        </label>
      )}
      {source === 'options' && tooMany && (
        <p className="sm bad" role="alert">
          Not applied: a list has at most 1,000 values of 1,000 characters.
        </p>
      )}
      {source === 'optionsSql' && (
        <>
          <label>
            <span className="sm t2">Query whose first column has the values</span>
            <textarea
              className="field mono"
              rows={4}
              maxLength={100_000}
              spellCheck={false}
              placeholder="SELECT DISTINCT region FROM orders ORDER BY 1"
              value={sql}
              onChange={(event) => setSql(event.target.value)}
            />
          </label>
          <button
            type="button"
            className="btn"
            disabled={sql.trim() === (optionsSql ?? '')}
            onClick={applySql}
          >
            Apply query
          </button>
        </>
      )}
    </>
  );
}
