import { useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { X } from '../../ui/icons.ts';

interface TableTriggersProps {
  tables: string[];
  /** Whether at least one table is needed, because there is no schedule. */
  required: boolean;
  onChange: (tables: string[]) => void;
}

/** Edits the tables whose changes start a run. */
export function TableTriggers({ tables, required, onChange }: TableTriggersProps) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  const offered = (catalog.data?.namespaces ?? [])
    .flatMap((namespace) =>
      namespace.tables.filter(({ kind }) => kind === 'TABLE').map(({ name }) => `${namespace.name}.${name}`),
    )
    .filter((name) => !tables.includes(name));
  return (
    <>
      <div className="field-row">
        <label>
          <span>
            {required ? 'Run when one of these tables changes' : 'Also run when one of these tables changes'}
          </span>
          <select
            className="field"
            required={required && tables.length === 0}
            value=""
            onChange={(event) => onChange([...tables, event.target.value])}
          >
            <option value="">Add a table</option>
            {offered.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
        {tables.map((table) => (
          <button
            key={table}
            type="button"
            className="btn mono"
            aria-label={`Remove ${table}`}
            onClick={() => onChange(tables.filter((other) => other !== table))}
          >
            {table}
            <X size={12} aria-hidden="true" />
          </button>
        ))}
      </div>
      {tables.length > 0 && <p className="sm mut">The first run starts as soon as the tables have rows.</p>}
      {catalog.error && <ErrorNote error={catalog.error} />}
    </>
  );
}
