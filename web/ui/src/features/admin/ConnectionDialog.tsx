import { useMutation } from '@tanstack/react-query';
import { type ComponentProps, useState } from 'react';
import { type Connection, checkConnection, saveConnection } from '../../api/admin.ts';
import { type ConnectionForm, changesDestination, DEFAULT_PORTS, formOf, requestOf } from './connections.ts';
import { Checkbox, Field, FormDialog } from './FormDialog.tsx';
import { counted, useReload } from './queries.ts';
import { ValueList } from './ValueList.tsx';

type TextField = {
  [K in keyof ConnectionForm]: ConnectionForm[K] extends string ? K : never;
}[keyof ConnectionForm];

/** Creates a connection, or edits one. It is saved only if its database can be reached. */
export function ConnectionDialog({
  connection,
  onClose,
}: {
  connection: Connection | null;
  onClose: () => void;
}) {
  const reload = useReload();
  const [form, setForm] = useState(() => formOf(connection));
  // The requests hold the password, so they must not stay in the mutation cache.
  const test = useMutation({ mutationFn: () => checkConnection(form.name, requestOf(form)), gcTime: 0 });
  const save = useMutation({
    mutationFn: () => saveConnection(form.name, requestOf(form), connection === null),
    onMutate: () => test.reset(),
    onSuccess: () => {
      void reload();
      onClose();
    },
    gcTime: 0,
  });
  const set = (fields: Partial<ConnectionForm>) => {
    setForm({ ...form, ...fields });
    test.reset();
  };
  const input = (field: TextField, attributes: ComponentProps<'input'> = {}) => (
    <input
      className="field tall"
      autoComplete="off"
      value={form[field]}
      onChange={(event) => set({ [field]: event.target.value })}
      {...attributes}
    />
  );
  const keeps = connection !== null && !changesDestination(form, connection);
  const unchanged = keeps ? 'Unchanged' : undefined;
  const testButton = (
    <button
      type="button"
      className="btn"
      disabled={test.isPending}
      onClick={(event) => {
        save.reset();
        if (event.currentTarget.form?.reportValidity()) test.mutate();
      }}
    >
      {test.isPending ? 'Testing' : 'Test'}
    </button>
  );
  return (
    <FormDialog
      title={connection ? `Edit ${connection.name}` : 'New connection'}
      wide
      submit={{ label: save.isPending ? 'Connecting' : 'Save', run: save.mutate, pending: save.isPending }}
      footer={testButton}
      error={test.error ?? save.error}
      onClose={onClose}
    >
      <div className="admin-columns">
        <Field label="Name" hint="Lowercase letters, digits and _. Tables are named name.schema.table.">
          {input('name', { required: true, pattern: '[a-z][a-z0-9_]{0,62}', disabled: connection !== null })}
        </Field>
        <Field label="Type">
          <select
            className="field tall"
            value={form.type}
            onChange={(event) => set({ type: event.target.value })}
          >
            <option>PostgreSQL</option>
            <option value="MySQL">MySQL or MariaDB</option>
            <option>Trino</option>
            <option value="Jdbc">Other, with a JDBC driver</option>
          </select>
        </Field>
        {form.type === 'Jdbc' ? (
          <>
            <Field label="JDBC URL" hint="One server, without options or credentials.">
              {input('jdbcUrl', { required: true, placeholder: 'jdbc:db2://host:50000/database' })}
            </Field>
            <Field label="Driver class" hint="The driver must be in the server's drivers directory.">
              {input('driverClass', { required: true })}
            </Field>
          </>
        ) : (
          <>
            <Field label="Host">{input('host', { required: true })}</Field>
            <Field label="Port">
              {input('port', {
                type: 'number',
                min: 1,
                max: 65_535,
                placeholder: String(DEFAULT_PORTS[form.type]?.(form.requireTls)),
              })}
            </Field>
            <Field label={form.type === 'Trino' ? 'Catalog' : 'Database'}>
              {input('database', { required: true })}
            </Field>
          </>
        )}
        <Checkbox checked={form.requireTls} onChange={(requireTls) => set({ requireTls })}>
          Require TLS
        </Checkbox>
        <Field label="Database user">
          {input('username', { required: !keeps || form.password !== '', placeholder: unchanged })}
        </Field>
        <Field label="Password">
          {input('password', {
            type: 'password',
            autoComplete: 'new-password',
            placeholder: form.username ? undefined : unchanged,
          })}
        </Field>
      </div>
      <p className={connection && !keeps ? 'admin-note' : 'sm mut'} role="status">
        {connection && !keeps
          ? `The type, ${form.type === 'Jdbc' ? 'URL, driver' : 'host, port'} or TLS setting has changed. Enter the database user and password again.`
          : 'The user and password are stored encrypted and never shown again. Use a user that can only read.'}
      </p>
      <details>
        <summary>Schemas and limits</summary>
        <div className="admin-columns">
          <ListField
            label="Schemas"
            example="All schemas"
            values={form.schemas}
            onChange={(schemas) => set({ schemas })}
          />
          <ListField
            label="Driver properties"
            example="name=value"
            values={form.properties}
            onChange={(properties) => set({ properties })}
          />
          <Field label="Maximum rows per table and query">{input('rowsMax', { ...POSITIVE })}</Field>
          <Field label="Query timeout in seconds">
            {input('timeoutSeconds', { ...POSITIVE, max: 86_400 })}
          </Field>
          <Field label="Maximum connections per node">
            {input('connectionsMax', { ...POSITIVE, max: 100 })}
          </Field>
        </div>
      </details>
      {test.data && (
        <p role="status">
          <span className="tag ok">connected</span> {test.data.server}, {counted(test.data.tables, 'table')}.
          Save to add them to the catalog.
        </p>
      )}
    </FormDialog>
  );
}

const POSITIVE = { type: 'number', required: true, min: 1 };

interface ListFieldProps {
  label: string;
  example: string;
  values: string[];
  onChange: (values: string[]) => void;
}

function ListField({ label, example, values, onChange }: ListFieldProps) {
  return (
    <div className="admin-field">
      <span aria-hidden="true">{label}</span>
      <ValueList label={label} placeholder={example} values={values} suggestions={[]} onChange={onChange} />
    </div>
  );
}
