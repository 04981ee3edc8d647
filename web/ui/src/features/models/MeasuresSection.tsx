import { useState } from 'react';
import type { NumberFormatSpec } from '../../api/types.ts';
import { Settings2 } from '../../ui/icons.ts';
import { humanize } from '../../ui/labels.ts';
import { quoteIdentifier } from '../../ui/sql.ts';
import { AddButton, Checkbox, FieldSelect, Select } from '../structured-query/controls.tsx';
import { FilterList } from '../structured-query/FilterList.tsx';
import { AGGREGATES, type Aggregate, type Field, fieldFor, fieldsFor } from '../structured-query/fields.ts';
import { patched } from '../structured-query/patch.ts';
import type { ValueSource } from '../structured-query/ValuePicker.tsx';
import { ExpressionInput } from './ExpressionInput.tsx';
import { DecimalsSelect, FormatSelect, UnitInput } from './FormatControls.tsx';
import { addAggregate, addRatio, withMeasure } from './measureEdits.ts';
import { type ModelMeasure, type ModelSpec, namesOf } from './modelSpec.ts';
import { Item, Labeled, NameInput, Section, type SectionProps, TextInput } from './parts.tsx';
import type { Rename } from './renames.ts';

type MeasureKind = Aggregate | 'Ratio' | 'Expression';

/** Lists the values of a field from its table, because the model may be unsaved. */
function valueSource(
  { table, namespace, joins = [], columns }: ModelSpec,
  field: string,
): ValueSource | null {
  if (namesOf(columns).includes(field)) return null;
  const join = joins.find(({ name }) => field.startsWith(`${name}.`));
  return {
    query: { table: join?.table ?? table },
    field: join ? field.slice(join.name.length + 1) : field,
    namespace,
  };
}

/** Edits the measures of a model. `saved` names those that are already stored. */
export function MeasuresSection({
  spec,
  fields,
  problems,
  fixed,
  saved,
  onChange,
}: SectionProps & { saved: string[] }) {
  const { measures = [] } = spec;
  return (
    <Section
      title="Measures"
      hint="Computed for each group of a chart. A row of a joined table counts once, however many rows match it. A ratio divides after aggregating, so its totals are correct."
    >
      {measures.map((measure, i) => {
        const set = (next: ModelMeasure | null, rename?: Rename) =>
          onChange(withMeasure(spec, i, next, saved), rename);
        const props = { measure, fields, onChange: (next: ModelMeasure) => set(next) };
        return (
          <Item
            key={i}
            label={`Measure ${i + 1}`}
            place={`measures[${i}]`}
            problems={problems}
            onRemove={() => set(null)}
          >
            <NameInput
              fixed={fixed?.measures}
              value={measure.name}
              taken={namesOf(measures)}
              onRename={(name) =>
                set({ ...measure, name }, { kind: 'measure', from: measure.name, to: name })
              }
            />
            <Definition {...props} earlier={namesOf(measures.slice(0, i))} />
            <Presentation {...props} valuesOf={(field) => valueSource(spec, field)} />
          </Item>
        );
      })}
      <div className="row">
        <AddButton onClick={() => onChange(addAggregate(spec, fields))}>Add a measure</AddButton>
        <AddButton onClick={() => onChange(addRatio(spec, fields))}>Add a ratio</AddButton>
      </div>
    </Section>
  );
}

interface MeasureProps {
  measure: ModelMeasure;
  fields: Field[];
  onChange: (measure: ModelMeasure) => void;
}

function withKind(
  measure: ModelMeasure,
  kind: MeasureKind,
  fields: Field[],
  earlier: string[],
): ModelMeasure {
  const blank = patched(measure, {
    aggregate: undefined,
    field: undefined,
    ratio: undefined,
    expression: undefined,
  });
  const [numerator = '', denominator = numerator] = earlier;
  if (kind === 'Ratio') return patched(blank, { filters: undefined, ratio: { numerator, denominator } });
  if (kind === 'Expression')
    return patched(blank, { filters: undefined, expression: quoteIdentifier(numerator) });
  return patched(blank, { aggregate: kind, field: fieldFor(kind, measure.field, fields) });
}

function Definition({ measure, fields, earlier, onChange }: MeasureProps & { earlier: string[] }) {
  const { aggregate, ratio } = measure;
  const derived =
    earlier.length > 0 || !aggregate
      ? { Ratio: 'Ratio of two measures', Expression: 'Expression of measures' }
      : {};
  const part = (key: 'numerator' | 'denominator', label: string) =>
    ratio && (
      <Labeled label={label}>
        <Select
          label={label}
          value={ratio[key]}
          options={Object.fromEntries(earlier.map((name) => [name, name]))}
          onChange={(name) => onChange({ ...measure, ratio: { ...ratio, [key]: name } })}
        />
      </Labeled>
    );
  return (
    <>
      <Labeled label="Calculation">
        <Select<MeasureKind>
          label="Calculation"
          value={aggregate ?? (ratio ? 'Ratio' : 'Expression')}
          options={{ ...AGGREGATES, ...derived }}
          onChange={(kind) => onChange(withKind(measure, kind, fields, earlier))}
        />
      </Labeled>
      {aggregate && (
        <Labeled label="Column">
          <FieldSelect
            label="Column"
            value={measure.field ?? ''}
            fields={fieldsFor(aggregate, fields)}
            none={aggregate === 'Count' ? 'All rows' : undefined}
            onChange={(field) => onChange(patched(measure, { field: field || undefined }))}
          />
        </Labeled>
      )}
      {part('numerator', 'Numerator')}
      {part('denominator', 'Denominator')}
      {!aggregate && !ratio && (
        <ExpressionInput
          value={measure.expression ?? ''}
          names={earlier.map(quoteIdentifier)}
          onChange={(expression) => onChange({ ...measure, expression })}
        />
      )}
    </>
  );
}

function Presentation({
  measure,
  fields,
  valuesOf,
  onChange,
}: MeasureProps & { valuesOf: (field: string) => ValueSource | null }) {
  const { format, filters = [] } = measure;
  const [isOpen, setOpen] = useState(false);
  const setFormat = (next: NumberFormatSpec | undefined) => onChange(patched(measure, { format: next }));
  return (
    <>
      <Labeled label="Format">
        <div className="control-row">
          <FormatSelect label="Format" format={format} onChange={setFormat} />
          <button
            type="button"
            className="btn ghost small icon"
            aria-label="More options"
            title="Label, description, decimals, visibility and filters"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            <Settings2 size={14} aria-hidden="true" />
          </button>
        </div>
      </Labeled>
      {(format?.kind === 'Money' || isOpen) && <UnitInput format={format} onChange={setFormat} />}
      {isOpen && (
        <>
          <DecimalsSelect format={format} onChange={setFormat} />
          <TextInput
            label="Label"
            placeholder={humanize(measure.name)}
            maxLength={200}
            value={measure.title}
            onChange={(title) => onChange(patched(measure, { title }))}
          />
          <TextInput
            label="Description"
            wide
            maxLength={1000}
            value={measure.description}
            onChange={(description) => onChange(patched(measure, { description }))}
          />
          <div className="model-check">
            <Checkbox
              checked={measure.hidden === true}
              onChange={(hidden) => onChange(patched(measure, { hidden: hidden || undefined }))}
            >
              Hidden in the builder
            </Checkbox>
          </div>
        </>
      )}
      {measure.aggregate && (isOpen || filters.length > 0) && (
        <Labeled label="Only rows where" wide>
          <FilterList
            filters={filters}
            fields={fields}
            valuesOf={valuesOf}
            onChange={(next) => onChange({ ...measure, filters: next })}
          />
        </Labeled>
      )}
    </>
  );
}
