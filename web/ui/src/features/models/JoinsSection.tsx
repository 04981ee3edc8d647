import { humanize } from '../../ui/labels.ts';
import { AddButton, FieldSelect, RemoveButton, TableOptions } from '../structured-query/controls.tsx';
import type { Field } from '../structured-query/fields.ts';
import { patched, replaced } from '../structured-query/patch.ts';
import { type CatalogRelation, findRelation } from '../structured-query/tables.ts';
import { joinTo, likeliestTable, suggestJoins, withSuggestedJoins } from './joinKeys.ts';
import { fieldsOf, followJoin, type Join, namesOf } from './modelSpec.ts';
import { Item, Labeled, NameInput, Section, type SectionProps, TextInput } from './parts.tsx';
import type { Rename } from './renames.ts';

/** Edits the joins of a model. */
export function JoinsSection({ spec, relations, fields, problems, fixed, onChange }: SectionProps) {
  const { joins = [] } = spec;
  const relationOf = (table: string) => findRelation(relations, table, spec.namespace);
  const add = () => {
    const used = [spec.table, ...joins.map((join) => join.table)].map(relationOf);
    const unused = relations.filter((relation) => !used.includes(relation));
    const relation = likeliestTable(fields, unused) ?? relations[0];
    const join = suggestJoins(spec, relations)[0] ?? (relation && joinTo(relation, fields, namesOf(joins)));
    if (join) onChange({ ...spec, joins: [...joins, join] });
  };
  return (
    <Section
      title="Joins"
      hint="Each row of the base table matches at most one row of a joined table. Rows without a match stay."
    >
      {joins.map((join, i) => {
        const set = (next: Join | null, rename?: Rename) =>
          onChange(
            followJoin({ ...spec, joins: replaced(joins, i, next) }, join.name, next?.name ?? join.name),
            rename,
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
            <NameInput
              fixed={fixed?.joins}
              value={join.name}
              taken={namesOf(joins)}
              onRename={(name) => set({ ...join, name }, { kind: 'join', from: join.name, to: name })}
            />
            <TextInput
              label="Label"
              maxLength={200}
              placeholder={humanize(join.name)}
              value={join.title}
              onChange={(title) => set(patched(join, { title }))}
            />
            <TableSelect
              label="Joined table"
              value={relation?.path ?? join.table}
              relations={relations}
              onChange={(next) => {
                // The labels of the earlier table's columns do not follow.
                const fields = spec.fields?.filter(({ name }) => !name.startsWith(`${join.name}.`));
                const other = joinTo(next, earlier, namesOf(replaced(joins, i, null)));
                onChange(
                  followJoin(patched(spec, { fields, joins: joins.with(i, other) }), join.name, other.name),
                );
              }}
            />
            <Keys join={join} fields={earlier} columns={relation?.fields ?? []} onChange={set} />
          </Item>
        );
      })}
      <AddButton onClick={add}>Add a join</AddButton>
      <Suggestions spec={spec} relations={relations} onChange={onChange} />
    </Section>
  );
}

/** Offers the joins that the names of the keys suggest. */
function Suggestions({ spec, relations, onChange }: Pick<SectionProps, 'spec' | 'relations' | 'onChange'>) {
  const { joins = [] } = spec;
  const direct = suggestJoins(spec, relations);
  const all = withSuggestedJoins(spec, relations);
  const count = (all.joins?.length ?? 0) - joins.length;
  if (count === 0) return null;
  return (
    <div className="model-suggestions">
      <span className="sm t2">Suggested:</span>
      {direct.map((join) => (
        <button
          key={join.table}
          type="button"
          className="btn small"
          onClick={() => onChange({ ...spec, joins: [...joins, join] })}
        >
          {join.table.split('.').at(-1)} by {join.keys[0]?.field}
        </button>
      ))}
      {count > 1 && (
        <button type="button" className="btn small" onClick={() => onChange(all)}>
          Join all {count} related tables
        </button>
      )}
    </div>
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
