import { AddButton, FieldSelect, RemoveButton, TableOptions } from '../structured-query/controls.tsx';
import type { Field } from '../structured-query/fields.ts';
import { replaced } from '../structured-query/patch.ts';
import { type CatalogRelation, findRelation } from '../structured-query/tables.ts';
import { joinTo, likeliestTable } from './joinKeys.ts';
import { fieldsOf, followJoin, type Join, namesOf } from './modelSpec.ts';
import { Item, Labeled, NameInput, Section, type SectionProps } from './parts.tsx';

/** Edits the joins of a model. */
export function JoinsSection({ spec, relations, fields, problems, onChange }: SectionProps) {
  const { joins = [] } = spec;
  const relationOf = (table: string) => findRelation(relations, table, spec.namespace);
  const add = () => {
    const used = [spec.table, ...joins.map((join) => join.table)].map(relationOf);
    const unused = relations.filter((relation) => !used.includes(relation));
    const relation = likeliestTable(fields, unused) ?? relations[0];
    if (relation) onChange({ ...spec, joins: [...joins, joinTo(relation, fields, namesOf(joins))] });
  };
  return (
    <Section
      title="Joins"
      hint="Each row of the base table matches at most one row of a joined table. Rows without a match stay."
    >
      {joins.map((join, i) => {
        const set = (next: Join | null) =>
          onChange(
            followJoin({ ...spec, joins: replaced(joins, i, next) }, join.name, next?.name ?? join.name),
          );
        const earlier = fieldsOf({ ...spec, joins: joins.slice(0, i) }, relations);
        const relation = relationOf(join.table);
        return (
          <Item
            key={i}
            label={`Join ${i + 1}`}
            place={`joins[${i}]`}
            problems={problems}
            onRemove={() => set(null)}
          >
            <NameInput value={join.name} taken={namesOf(joins)} onRename={(name) => set({ ...join, name })} />
            <TableSelect
              label="Joined table"
              value={relation?.path ?? join.table}
              relations={relations}
              onChange={(next) => set(joinTo(next, earlier, namesOf(replaced(joins, i, null))))}
            />
            <Keys join={join} fields={earlier} columns={relation?.fields ?? []} onChange={set} />
          </Item>
        );
      })}
      <AddButton onClick={add}>Add a join</AddButton>
    </Section>
  );
}

interface TableSelectProps {
  label: string;
  value: string;
  relations: CatalogRelation[];
  onChange: (relation: CatalogRelation) => void;
}

export function TableSelect({ label, value, relations, onChange }: TableSelectProps) {
  const choose = (path: string) => {
    const relation = relations.find((other) => other.path === path);
    if (relation) onChange(relation);
  };
  return (
    <Labeled label={label}>
      <select
        className="field"
        aria-label={label}
        value={value}
        onChange={(event) => choose(event.target.value)}
      >
        {!relations.some(({ path }) => path === value) && (
          <option value={value}>{value || 'Choose a table'}</option>
        )}
        <TableOptions relations={relations} />
      </select>
    </Labeled>
  );
}

interface KeysProps {
  join: Join;
  fields: Field[];
  columns: Field[];
  onChange: (join: Join) => void;
}

function Keys({ join, fields, columns, onChange }: KeysProps) {
  const set = (keys: Join['keys']) => onChange({ ...join, keys });
  return (
    <Labeled label="Matching columns" wide>
      {join.keys.map((key, i) => (
        <div key={i} className="control-row">
          <FieldSelect
            label={`Field of key ${i + 1}`}
            value={key.field}
            fields={fields}
            onChange={(field) => set(replaced(join.keys, i, { ...key, field }))}
          />
          <span className="t2">=</span>
          <FieldSelect
            label={`Joined column of key ${i + 1}`}
            value={key.column}
            fields={columns}
            onChange={(column) => set(replaced(join.keys, i, { ...key, column }))}
          />
          {i > 0 ? (
            <RemoveButton noun={`key ${i + 1}`} onClick={() => set(replaced(join.keys, i, null))} />
          ) : (
            <AddButton onClick={() => set([...join.keys, { field: '', column: '' }])}>Key</AddButton>
          )}
        </div>
      ))}
    </Labeled>
  );
}
