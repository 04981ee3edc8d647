import { useState } from 'react';
import { typeKind } from '../../ui/format.ts';
import { AddButton, DeferredInput, Select } from '../structured-query/controls.tsx';
import { type Field, fieldsFor } from '../structured-query/fields.ts';
import { patched, replaced } from '../structured-query/patch.ts';
import { ExpressionInput } from './ExpressionInput.tsx';
import {
  constantOf,
  constantText,
  expressionOf,
  FORMULAS,
  type Formula,
  parseFormula,
  type Slot,
} from './formulas.ts';
import {
  type CalculatedColumn,
  fieldSql,
  fieldsOf,
  followColumn,
  identifierFrom,
  namesOf,
} from './modelSpec.ts';
import { Item, Labeled, NameInput, Section, type SectionProps, TextInput } from './parts.tsx';
import type { Rename } from './renames.ts';

const CUSTOM = 'SQL expression';
/** The value of "Constant" in the list of fields; no field has an empty name. */
const CONSTANT = '';

function fieldsOfSlot(slot: Slot, fields: Field[]): Field[] {
  if ('choices' in slot || slot.kind === 'any') return fields;
  if (slot.kind === 'number') return fieldsFor('Max', fields).filter(({ type }) => typeKind(type) !== 'time');
  return fields.filter(({ type }) => type === '' || typeKind(type) === slot.kind);
}

/** Returns a valid expression of a formula, with the first fields that suit it. */
function example(formula: Formula, fields: Field[]): string {
  const operands: string[] = [];
  for (const slot of formula.slots) {
    if ('choices' in slot) operands.push(Object.keys(slot.choices)[0] ?? '');
    else if (slot.kind === 'any') {
      const [number] = fieldsFor('Sum', fields);
      operands.push(operands.length === 0 && number ? fieldSql(number) : '0');
    } else {
      const free = fieldsOfSlot(slot, fields)
        .map(fieldSql)
        .find((sql) => !operands.includes(sql));
      const today = new Date().toISOString().slice(0, 'YYYY-MM-DD'.length);
      operands.push(free ?? constantOf(slot.kind === 'time' ? today : '1', slot.kind));
    }
  }
  return expressionOf(formula, operands);
}

/** Edits the calculated columns of a model. */
export function ColumnsSection({ spec, relations, fields, problems, fixed, onChange }: SectionProps) {
  const { columns = [] } = spec;
  const add = () => {
    const expression = example(FORMULAS[0] as Formula, fields);
    onChange({
      ...spec,
      columns: [...columns, { name: identifierFrom('calculated', namesOf(fields)), expression }],
    });
  };
  return (
    <Section
      title="Calculated columns"
      hint="Computed for each row. Charts can group, filter and aggregate them like any column."
    >
      {columns.map((column, i) => {
        const set = (next: CalculatedColumn | null, rename?: Rename) =>
          onChange(
            followColumn(
              { ...spec, columns: replaced(columns, i, next) },
              column.name,
              next?.name ?? column.name,
            ),
            rename,
          );
        return (
          <Item
            key={i}
            label={`Column ${i + 1}`}
            place={`columns[${i}]`}
            problems={problems}
            onRemove={() => set(null)}
          >
            <NameInput
              fixed={fixed?.columns}
              value={column.name}
              taken={namesOf(fields)}
              onRename={(name) => set({ ...column, name }, { kind: 'column', from: column.name, to: name })}
            />
            <Calculation
              expression={column.expression}
              fields={fieldsOf({ ...spec, columns: columns.slice(0, i) }, relations)}
              onChange={(expression) => set({ ...column, expression })}
            />
            <TextInput
              label="Description"
              maxLength={1000}
              value={column.description}
              onChange={(description) => set(patched(column, { description }))}
            />
          </Item>
        );
      })}
      <AddButton onClick={add}>Add a calculated column</AddButton>
    </Section>
  );
}

interface CalculationProps {
  expression: string;
  fields: Field[];
  onChange: (expression: string) => void;
}

/** Edits an expression as a formula if it is one, and as SQL otherwise or on request. */
function Calculation({ expression, fields, onChange }: CalculationProps) {
  const [wantsSql, setWantsSql] = useState(false);
  const parsed = wantsSql ? null : parseFormula(expression);
  const titles = [...FORMULAS.map(({ title }) => title), CUSTOM];
  return (
    <>
      <Labeled label="Calculation">
        <Select
          label="Calculation"
          value={parsed?.formula.title ?? CUSTOM}
          options={Object.fromEntries(titles.map((title) => [title, title]))}
          onChange={(title) => {
            const formula = FORMULAS.find((other) => other.title === title);
            setWantsSql(!formula);
            if (formula) onChange(example(formula, fields));
          }}
        />
      </Labeled>
      {parsed?.formula.slots.map((slot, i) => (
        <Labeled key={slot.label} label={slot.label}>
          <Operand
            slot={slot}
            sql={parsed.operands[i] ?? ''}
            fields={fieldsOfSlot(slot, fields)}
            onChange={(sql) => onChange(expressionOf(parsed.formula, parsed.operands.with(i, sql)))}
          />
        </Labeled>
      ))}
      {!parsed && (
        <ExpressionInput
          value={expression}
          names={fields.map(fieldSql)}
          onChange={(text) => {
            setWantsSql(true);
            onChange(text);
          }}
        />
      )}
    </>
  );
}

interface OperandProps {
  slot: Slot;
  sql: string;
  fields: Field[];
  onChange: (sql: string) => void;
}

function Operand({ slot, sql, fields, onChange }: OperandProps) {
  if ('choices' in slot)
    return <Select label={slot.label} value={sql} options={slot.choices} onChange={onChange} />;
  const constant = constantText(sql);
  return (
    <div className="control-row">
      <Select
        label={slot.label}
        value={constant === null ? sql : CONSTANT}
        options={{
          [CONSTANT]: 'Constant',
          ...Object.fromEntries(fields.map((field) => [fieldSql(field), field.name])),
        }}
        onChange={(next) => onChange(next || constantOf(slot.kind === 'number' ? '1' : '', slot.kind))}
      />
      {constant !== null && (
        <DeferredInput
          label={`${slot.label}: constant`}
          type={slot.kind === 'time' ? 'date' : 'text'}
          value={constant}
          onCommit={(text) => onChange(constantOf(text, slot.kind))}
        />
      )}
    </div>
  );
}
