import { useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { patched } from '../structured-query/patch.ts';
import { findRelation, relationsOf } from '../structured-query/tables.ts';
import { ColumnsSection } from './ColumnsSection.tsx';
import { FieldsSection } from './FieldsSection.tsx';
import { JoinsSection, TableSelect } from './JoinsSection.tsx';
import { MeasuresSection } from './MeasuresSection.tsx';
import { fieldsOf, newModel, withoutLostFields } from './modelSpec.ts';
import { Problems, Section, type SectionProps, TextInput } from './parts.tsx';
import type { ModelDraft } from './useModelDraft.ts';
import './models.css';

/**
 * The form of a model, with the server's problems beside their fields. `inBuilder` fixes the table and the
 * stored names, because an unsaved chart or dashboard would not follow them.
 */
export function ModelForm({ draft, inBuilder }: { draft: ModelDraft; inBuilder?: boolean }) {
  const { spec, problems } = draft;
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  if (catalog.error) return <ErrorNote error={catalog.error} />;
  if (!catalog.data) return <Loading label="Loading the tables" />;
  const relations = relationsOf(catalog.data);
  const base = findRelation(relations, spec.table, spec.namespace);
  const change: SectionProps['onChange'] = (next, rename) =>
    draft.change(withoutLostFields(spec, next, relations), rename);
  const section = {
    spec,
    relations,
    fields: fieldsOf(spec, relations),
    problems,
    fixed: inBuilder ? draft.stored?.resource.spec : undefined,
    onChange: change,
  };
  return (
    <fieldset className="model-form" disabled={!draft.editable || draft.isSaving}>
      {!draft.editable && (
        <p className="sm t2">
          You cannot edit this model: it is managed by a file, Git or kubectl, or you may only view it.
        </p>
      )}
      <Problems problems={problems} place="" />
      <Effects draft={draft} />
      <Section title="Base table" hint="A model has one row for each row of this table.">
        <div className="model-fields">
          <TableSelect
            label="Table"
            value={base?.path ?? spec.table}
            relations={inBuilder && base ? [base] : relations}
            onChange={({ path }) => {
              const isDefault = spec.title === newModel('', spec.table).title;
              change({ ...spec, table: path, title: isDefault ? newModel('', path).title : spec.title });
            }}
          />
          <TextInput
            label="Title"
            maxLength={200}
            value={spec.title}
            onChange={(title = '') => change({ ...spec, title })}
          />
          <TextInput
            label="Description"
            wide
            maxLength={1000}
            value={spec.description}
            onChange={(description) => change(patched(spec, { description }))}
          />
          <Problems problems={problems} place="table" />
        </div>
      </Section>
      {spec.table !== '' && (
        <>
          <JoinsSection {...section} />
          <ColumnsSection {...section} />
          <MeasuresSection {...section} saved={draft.savedMeasures} />
          <FieldsSection {...section} />
        </>
      )}
    </fieldset>
  );
}

/** The effects of the draft on other content, and its questionable definitions. Stays in view while the form scrolls. */
function Effects({ draft: { warnings, updates } }: { draft: ModelDraft }) {
  if (warnings.length + updates.length === 0) return null;
  return (
    <div className="card model-effects">
      <Warnings warnings={warnings} />
      {updates.length > 0 && (
        <div className="warnings" role="status" aria-label="Updates">
          {updates.map((update) => (
            <p key={update} className="note">
              {update}
            </p>
          ))}
        </div>
      )}
    </div>
  );
}

/** The result of the latest check. */
export function CheckStatus({
  draft: { spec, problems, warnings, isChecking, error },
}: {
  draft: ModelDraft;
}) {
  const count = problems.length;
  const [tone, text] = isChecking
    ? ['', 'Checking']
    : count > 0
      ? ['bad', `${count} ${count === 1 ? 'problem' : 'problems'}`]
      : warnings.length > 0
        ? ['warn', `${warnings.length} ${warnings.length === 1 ? 'warning' : 'warnings'}`]
        : ['ok', 'No problems'];
  return (
    <span role="status">
      {spec.table !== '' && (count > 0 || !error) && <span className={`tag ${tone}`}>{text}</span>}
    </span>
  );
}
