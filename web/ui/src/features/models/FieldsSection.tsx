import { useState } from 'react';
import { Settings2 } from '../../ui/icons.ts';
import { fieldLabel } from '../../ui/labels.ts';
import { RemoveButton } from '../structured-query/controls.tsx';
import { type Field, isNumeric } from '../structured-query/fields.ts';
import { patched } from '../structured-query/patch.ts';
import { DecimalsSelect, FormatSelect, UnitInput } from './FormatControls.tsx';
import { type ModelField, type ModelSpec, withField } from './modelSpec.ts';
import { Problems, Section, type SectionProps } from './parts.tsx';

const isSame = (a: { name: string }, b: { name: string }) => a.name.toLowerCase() === b.name.toLowerCase();

/** The server's default of `hidden`: generated keys and binary columns. */
const isTechnical = ({ name, type, key }: Field) =>
  type === 'BLOB' || (key === true && /(^|\.)row_id$/.test(name));

const entryOf = (spec: ModelSpec, field: Field): ModelField =>
  spec.fields?.find((entry) => isSame(entry, field)) ?? { name: field.name };

const isHidden = (spec: ModelSpec, field: Field) => entryOf(spec, field).hidden ?? isTechnical(field);

const withHidden = (spec: ModelSpec, field: Field, hidden: boolean) =>
  withField(
    spec,
    patched(entryOf(spec, field), { hidden: hidden === isTechnical(field) ? undefined : hidden }),
  );

/** Edits how the fields are presented. They are listed by table, and each list opens on request. */
export function FieldsSection({ spec, fields, problems, onChange }: SectionProps) {
  const [search, setSearch] = useState('');
  const text = search.trim().toLowerCase();
  const groupOf = ({ name, joined, calculated }: Field) =>
    calculated ? 'Calculated columns' : joined ? `Joined: ${name.split('.')[0]}` : 'Base table';
  const found = fields.filter((field) =>
    `${field.name} ${entryOf(spec, field).title ?? ''}`.toLowerCase().includes(text),
  );
  return (
    <Section
      title="Fields"
      hint="Charts show these labels and formats. The builder omits hidden fields, but queries can still use them."
    >
      <input
        className="field"
        type="search"
        aria-label="Find a field"
        placeholder="Find a field"
        value={search}
        onChange={(event) => setSearch(event.target.value)}
      />
      {found.length === 0 && text !== '' && <p className="sm mut">No field matches “{search}”.</p>}
      {[...new Set(found.map(groupOf))].map((group) => (
        <Group
          key={group + (text === '')}
          title={group}
          startsOpen={text !== ''}
          spec={spec}
          fields={found.filter((field) => groupOf(field) === group)}
          onChange={onChange}
        />
      ))}
      {spec.fields?.map(
        (entry, i) =>
          problems.some(({ place }) => place === `fields[${i}]`) && (
            <div key={entry.name} className="control-row">
              <code className="mono sm">{entry.name}</code>
              <Problems problems={problems} place={`fields[${i}]`} />
              <RemoveButton
                noun={`the settings of ${entry.name}`}
                onClick={() => onChange(withField(spec, { name: entry.name }))}
              />
            </div>
          ),
      )}
    </Section>
  );
}

interface GroupProps extends Pick<SectionProps, 'spec' | 'fields' | 'onChange'> {
  title: string;
  startsOpen: boolean;
}

function Group({ title, startsOpen, spec, fields, onChange }: GroupProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  const hidden = fields.filter((field) => isHidden(spec, field)).length;
  const hides = hidden < fields.length;
  return (
    <details className="field-group" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title}{' '}
        <span className="sm mut">
          {fields.length} {fields.length === 1 ? 'field' : 'fields'}
          {hidden > 0 && `, ${hidden} hidden`}
        </span>
      </summary>
      {isOpen && (
        <>
          <div className="model-field-row head sm t2" aria-hidden="true">
            {['Field', 'Label', 'Description', 'Format', 'Hidden'].map((header) => (
              <span key={header}>{header}</span>
            ))}
          </div>
          {fields.map((field) => (
            <Row key={field.name} spec={spec} field={field} onChange={onChange} />
          ))}
          <button
            type="button"
            className="btn ghost small"
            onClick={() => onChange(fields.reduce((all, field) => withHidden(all, field, hides), spec))}
          >
            {hides ? 'Hide all' : 'Show all'}
          </button>
        </>
      )}
    </details>
  );
}

function Row({ spec, field, onChange }: Pick<SectionProps, 'spec' | 'onChange'> & { field: Field }) {
  const { name } = field;
  const entry = entryOf(spec, field);
  const [isOpen, setOpen] = useState(false);
  const set = (changes: Partial<ModelField>) => onChange(withField(spec, patched(entry, changes)));
  const format = { format: entry.format, onChange: (next: ModelField['format']) => set({ format: next }) };
  const titles = Object.fromEntries((spec.joins ?? []).map((join) => [join.name, join.title]));
  const inherited = spec.columns?.find((column) => isSame(column, field))?.description;
  const input = (key: 'title' | 'description', label: string, maxLength: number, placeholder: string) => (
    <input
      className="field"
      aria-label={`${label} of ${name}`}
      maxLength={maxLength}
      placeholder={placeholder}
      value={entry[key] ?? ''}
      onChange={(event) => set({ [key]: event.target.value || undefined })}
    />
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out like the header row.
    <div
      className={`model-field-row ${isHidden(spec, field) ? 'off' : ''}`}
      role="group"
      aria-label={`Field ${name}`}
    >
      <code className="mono sm ell" title={`${name} ${field.type}`}>
        {field.joined ? name.slice(name.indexOf('.') + 1) : name}
      </code>
      {input('title', 'Label', 200, fieldLabel(name, titles))}
      {input('description', 'Description', 1000, inherited ?? 'Description')}
      <div className="control-row">
        {(isNumeric(field) || entry.format) && (
          <>
            <FormatSelect label={`Format of ${name}`} {...format} />
            <button
              type="button"
              className="btn ghost small icon"
              aria-label={`Unit and decimals of ${name}`}
              title="Unit and decimals"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              <Settings2 size={14} aria-hidden="true" />
            </button>
          </>
        )}
      </div>
      <label className="control-row sm">
        <input
          type="checkbox"
          aria-label={`Hidden: ${name}`}
          checked={isHidden(spec, field)}
          onChange={(event) => onChange(withHidden(spec, field, event.target.checked))}
        />
        <span>Hidden</span>
      </label>
      {isOpen && (
        <div className="model-fields">
          <UnitInput {...format} />
          <DecimalsSelect {...format} />
        </div>
      )}
    </div>
  );
}
