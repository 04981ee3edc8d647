import { type ReactNode, useId } from 'react';
import type { NotebookSpec } from '../../api/types.ts';
import { Plus, Settings2 } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import type { Parameter } from './notebook.ts';

const TYPES: Parameter['type'][] = ['Text', 'Number', 'Date', 'Timestamp', 'Boolean'];
const INPUTS = { Text: 'text', Number: 'number', Date: 'date', Timestamp: 'datetime-local', Boolean: 'text' };

/** Returns a parameter's value in the format of its HTML input. */
const inputValue = ({ type, default: value }: Parameter) =>
  type === 'Timestamp' ? (value ?? '').replace(' ', 'T').slice(0, 19) : (value ?? '');

interface ValueInputProps {
  label: ReactNode;
  parameter: Parameter;
  onChange: (value: string) => void;
}

/** An input for the parameter's type. An empty input means no value. */
function ValueInput({ label, parameter, onChange }: ValueInputProps) {
  const id = useId();
  const value = inputValue(parameter);
  return (
    <div className="value-input">
      <label htmlFor={id}>{label}</label>
      {parameter.type === 'Boolean' ? (
        <select id={id} className="field" value={value} onChange={(event) => onChange(event.target.value)}>
          <option value="">no value</option>
          <option value="true">true</option>
          <option value="false">false</option>
        </select>
      ) : (
        <input
          id={id}
          className="field"
          type={INPUTS[parameter.type]}
          step={parameter.type === 'Number' ? 'any' : 1}
          placeholder="no value"
          maxLength={1000}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </div>
  );
}

interface ParametersProps {
  /** The notebook with the current parameter values. */
  bound: NotebookSpec;
  onValue: (name: string, value: string) => void;
  /** The parameter definitions and their setter; null if the notebook is read-only. */
  edit: { parameters: Parameter[]; change: (parameters: Parameter[]) => void } | null;
}

/** The parameters of the notebook, which queries use as `$name`. Each reader sets their own values. */
export function Parameters({ bound, onValue, edit }: ParametersProps) {
  const parameters = bound.parameters ?? [];
  if (parameters.length === 0) return null;
  return (
    <section className="cell card parameters" aria-label="Parameters">
      {parameters.map((parameter, i) => (
        <div key={parameter.name} className="parameter">
          <ValueInput
            label={<span className="mono sm">${parameter.name}</span>}
            parameter={parameter}
            onChange={(value) => onValue(parameter.name, value)}
          />
          {edit?.parameters[i] && (
            <Popover
              title={`Settings of $${parameter.name}`}
              label={`Settings of $${parameter.name}`}
              width={260}
              buttonClass="btn ghost small icon"
              button={<Settings2 size={14} aria-hidden="true" />}
            >
              {(close) => (
                <ParameterForm
                  parameter={edit.parameters[i] as Parameter}
                  onChange={(next) => edit.change(edit.parameters.with(i, next))}
                  onRemove={() => {
                    close();
                    edit.change(edit.parameters.toSpliced(i, 1));
                  }}
                />
              )}
            </Popover>
          )}
        </div>
      ))}
      {edit && (
        <button
          type="button"
          className="btn ghost small"
          onClick={() => edit.change([...edit.parameters, newParameter(edit.parameters)])}
        >
          <Plus size={12} aria-hidden="true" />
          Parameter
        </button>
      )}
    </section>
  );
}

/** Returns a new text parameter with a unique name. */
export function newParameter(others: Parameter[]): Parameter {
  let i = 1;
  while (others.some((other) => other.name === `value_${i}`)) i++;
  return { name: `value_${i}`, type: 'Text' };
}

interface ParameterFormProps {
  parameter: Parameter;
  onChange: (parameter: Parameter) => void;
  onRemove: () => void;
}

function ParameterForm({ parameter, onChange, onRemove }: ParameterFormProps) {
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
            onChange({ name: parameter.name, type: event.target.value as Parameter['type'] })
          }
        >
          {TYPES.map((type) => (
            <option key={type}>{type}</option>
          ))}
        </select>
      </label>
      <ValueInput
        label={<span className="sm t2">Default</span>}
        parameter={parameter}
        onChange={(value) => onChange({ ...parameter, default: value || undefined })}
      />
      <button type="button" className="btn danger" onClick={onRemove}>
        Remove
      </button>
    </div>
  );
}
