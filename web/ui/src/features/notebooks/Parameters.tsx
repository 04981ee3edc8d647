import type { NotebookSpec } from '../../api/types.ts';
import { Plus, Settings2 } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { ParameterInput } from '../parameters/ParameterInput.tsx';
import { undefinedParameters } from './dependencies.ts';
import type { Parameter } from './notebook.ts';
import { ParameterForm } from './ParameterForm.tsx';

interface ParametersProps {
  /** The notebook with the current parameter values. */
  bound: NotebookSpec;
  onValue: (name: string, value: string) => void;
  /** The parameter definitions and their setter; null if the notebook is read-only. */
  edit: { parameters: Parameter[]; change: (parameters: Parameter[]) => void; add: () => void } | null;
  /** Explains why cells did not run after a value changed. */
  note: string | null;
}

/** The parameters of the notebook, which queries use as `$name`. Each reader sets their own values. */
export function Parameters({ bound, onValue, edit, note }: ParametersProps) {
  const parameters = bound.parameters ?? [];
  if (parameters.length === 0) return null;
  return (
    <section className="cell card parameters" aria-label="Parameters">
      {parameters.map((parameter, i) => (
        <div key={parameter.name} className="parameter" data-parameter={parameter.name}>
          <ParameterInput
            scope={bound}
            label={<span className="mono sm">${parameter.name}</span>}
            parameter={parameter}
            onChange={(value) => onValue(parameter.name, value)}
          />
          {edit?.parameters[i] && (
            <Popover
              title={`Settings of $${parameter.name}`}
              label={`Settings of $${parameter.name}`}
              width={300}
              buttonClass="btn ghost small icon"
              button={<Settings2 size={14} aria-hidden="true" />}
            >
              {(close) => (
                <ParameterForm
                  scope={bound}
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
        <button type="button" className="btn ghost small" onClick={edit.add}>
          <Plus size={12} aria-hidden="true" />
          Parameter
        </button>
      )}
      {note && (
        <p className="sm warn parameters-note" role="status">
          {note}
        </p>
      )}
    </section>
  );
}

/** Returns the name for a new parameter: the first that a cell uses without a definition, if there is one. */
export function newParameterName(spec: NotebookSpec): string {
  const [used] = spec.cells.flatMap((cell) => undefinedParameters(cell, spec));
  let i = 1;
  while (spec.parameters?.some((other) => other.name === `value_${i}`)) i++;
  return used ?? `value_${i}`;
}
