import { inputTypeFor, PARAMETER_TYPES, type Parameter, parameterNames } from './parameters.ts';

interface ParameterBarProps {
  sql: string;
  inputs: Parameter[];
  /** The SQL types that the engine inferred, in the order of the names. They preselect the input types. */
  inferredTypes: string[];
  onChange: (inputs: Parameter[]) => void;
  onRun: () => void;
}

const VALUE_MAX = 10_000;

/** The inputs for the named parameters of a tab, such as `$state`. */
export function ParameterBar({ sql, inputs, inferredTypes, onChange, onRun }: ParameterBarProps) {
  const shown = parameterNames(sql).map(
    (name, i): Parameter =>
      inputs.find((input) => input.name === name) ?? {
        name,
        type: inputTypeFor(inferredTypes[i]),
        value: '',
      },
  );
  if (shown.length === 0) return null;
  const change = (changed: Parameter) =>
    onChange([
      ...inputs.filter(({ name }) => name !== changed.name && shown.some((used) => used.name === name)),
      changed,
    ]);
  return (
    <fieldset className="parameter-bar" aria-label="Parameters">
      {shown.map((input) => (
        <span key={input.name} className="row">
          <span className="mono">${input.name}</span>
          <ValueInput input={input} onChange={(value) => change({ ...input, value })} onRun={onRun} />
          <select
            className="field"
            aria-label={`Type of $${input.name}`}
            value={input.type}
            onChange={(event) => {
              const type = event.target.value as Parameter['type'];
              // Only the text inputs can show any value.
              change({ ...input, type, value: type === 'Text' || type === 'Number' ? input.value : '' });
            }}
          >
            {PARAMETER_TYPES.map((type) => (
              <option key={type}>{type}</option>
            ))}
          </select>
        </span>
      ))}
    </fieldset>
  );
}

interface ValueInputProps {
  input: Parameter;
  onChange: (value: string) => void;
  onRun: () => void;
}

function ValueInput({ input: { name, type, value }, onChange, onRun }: ValueInputProps) {
  const common = { className: 'field', 'aria-label': `Value of $${name}`, value };
  if (type === 'Null') return null;
  if (type === 'Boolean') {
    return (
      <select {...common} onChange={(event) => onChange(event.target.value)}>
        <option value="">Choose</option>
        <option>true</option>
        <option>false</option>
      </select>
    );
  }
  return (
    <input
      {...common}
      type={type === 'Date' ? 'date' : 'text'}
      inputMode={type === 'Number' ? 'decimal' : undefined}
      maxLength={VALUE_MAX}
      onChange={(event) => onChange(event.target.value)}
      onKeyDown={(event) => event.key === 'Enter' && !event.ctrlKey && !event.metaKey && onRun()}
    />
  );
}
