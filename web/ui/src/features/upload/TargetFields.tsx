import type { Catalog } from '../../api/types.ts';
import type { UploadTargets } from '../../api/uploads.ts';
import type { Target } from './plan.ts';
import { newTableIn, writableTables } from './targets.ts';

interface TargetFieldsProps {
  catalog: Catalog;
  targets: UploadTargets;
  target: Target;
  /** The suggested name for a new table. */
  proposed: string;
  onChange: (target: Target) => void;
}

/** Selects the target table of a load: a new table or an existing one. */
export function TargetFields({ catalog, targets, target, proposed, onChange }: TargetFieldsProps) {
  const namespaces = writableTables(catalog, targets);
  const choose = (value: string) => {
    const [namespace = '', name = ''] = value.split('\0');
    const table = namespaces.find((ns) => ns.name === namespace)?.tables.find((t) => t.name === name);
    onChange(
      table
        ? { namespace, name, columns: table.columns.map((column) => column.name) }
        : newTableIn(targets, target.namespace, proposed),
    );
  };
  return (
    <div className="option-fields">
      <div className="wide">
        <span aria-hidden="true">Table</span>
        <select
          className="field"
          aria-label="Table"
          value={target.columns ? `${target.namespace}\0${target.name}` : ''}
          onChange={(event) => choose(event.target.value)}
        >
          {targets.namespaces.length > 0 && <option value="">a new table</option>}
          {targets.namespaces.length === 0 && !target.columns && <option value="">select a table</option>}
          {namespaces.map((ns) => (
            <optgroup key={ns.name} label={ns.name}>
              {ns.tables.map((table) => (
                <option key={table.name} value={`${ns.name}\0${table.name}`}>
                  {table.name}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </div>
      {!target.columns && targets.namespaces.length > 0 && (
        <>
          <div>
            <span aria-hidden="true">Namespace</span>
            <select
              className="field"
              aria-label="Namespace"
              value={target.namespace}
              onChange={(event) => onChange({ ...target, namespace: event.target.value })}
            >
              {targets.namespaces.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </div>
          <div>
            <span aria-hidden="true">Name</span>
            <input
              className="field"
              aria-label="Table name"
              value={target.name}
              onChange={(event) => onChange({ ...target, name: event.target.value })}
            />
          </div>
        </>
      )}
    </div>
  );
}
