import type { FilePreview } from '../../api/uploads.ts';
import { Cell } from '../../ui/DataTable.tsx';
import { typeKind } from '../../ui/format.ts';
import { Key } from '../../ui/icons.ts';
import { Choice, TextField } from './Choice.tsx';
import type { Choices, PlannedColumn } from './plan.ts';

const ROWS_SHOWN = 20;

const TYPES = [
  'VARCHAR',
  'BIGINT',
  'INTEGER',
  'DOUBLE',
  'BOOLEAN',
  'DATE',
  'TIMESTAMP',
  'TIMESTAMP WITH TIME ZONE',
  'TIME',
  'UUID',
].map((type) => [type, type] as const);

interface FileRowsProps {
  preview: FilePreview;
  columns: PlannedColumn[];
  choices: Choices;
  onChange: (change: Partial<Choices>) => void;
}

/** Previews the first rows of the file. The header configures the target of each column. */
export function FileRows({ preview, columns, choices, onChange }: FileRowsProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="card scroll file-rows" aria-label="Columns and first rows" tabIndex={0}>
      <table className="t">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column.from} title={column.from}>
                <ColumnHead column={column} columns={columns} choices={choices} onChange={onChange} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {preview.rows.slice(0, ROWS_SHOWN).map((row, index) => (
            <tr key={index}>
              {columns.map((column, at) => (
                <td key={column.from} className={typeKind(column.type) === 'number' ? 'r' : undefined}>
                  <Cell cell={row[at]} type="VARCHAR" />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface ColumnHeadProps extends Omit<FileRowsProps, 'preview'> {
  column: PlannedColumn;
}

function ColumnHead({ column, columns, choices, onChange }: ColumnHeadProps) {
  const { target, names, types } = choices;
  const rename = (name: string) => onChange({ names: { ...names, [column.from]: name } });
  if (target.columns) {
    return (
      <>
        <span className="ell">{column.from} maps to</span>
        <Choice
          label={`Table column for ${column.from}`}
          value={column.name}
          choices={target.columns.map((name) => [name, name])}
          onChange={rename}
        />
      </>
    );
  }
  const setKey = (on: boolean) =>
    onChange({
      key: columns.filter((c) => (c === column ? on : c.key)).map((c) => c.from),
    });
  return (
    <>
      <TextField label={`Name of ${column.from}`} value={column.name} onDone={rename} />
      <Choice
        label={`Type of ${column.from}`}
        value={column.type}
        choices={TYPES}
        example="DECIMAL(18,2)"
        onChange={(type) => onChange({ types: { ...types, [column.from]: type } })}
      />
      <label>
        <input type="checkbox" checked={column.key} onChange={(event) => setKey(event.target.checked)} />
        <Key size={12} aria-hidden="true" /> key
        <span className="sr"> {column.from}</span>
      </label>
    </>
  );
}
