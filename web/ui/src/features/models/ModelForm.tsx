import { useQuery } from '@tanstack/react-query';
import { loadCatalog } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { patched } from '../structured-query/patch.ts';
import { findRelation, relationsOf } from '../structured-query/tables.ts';
import { ColumnsSection } from './ColumnsSection.tsx';
import { JoinsSection, TableSelect } from './JoinsSection.tsx';
import { MeasuresSection } from './MeasuresSection.tsx';
import { fieldsOf, namesOf, newModel } from './modelSpec.ts';
import { Problems, Section, TextInput } from './parts.tsx';
import type { ModelDraft } from './useModelDraft.ts';
import './models.css';

/** The form of a model, with the server's problems beside their fields. */
export function ModelForm({ draft, keepsTable }: { draft: ModelDraft; keepsTable?: boolean }) {
  const { spec, problems, change } = draft;
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  if (catalog.error) return <ErrorNote error={catalog.error} />;
  if (!catalog.data) return <Loading label="Loading the tables" />;
  const relations = relationsOf(catalog.data);
  const base = findRelation(relations, spec.table, spec.namespace);
  const section = { spec, relations, fields: fieldsOf(spec, relations), problems, onChange: change };
  return (
    <fieldset className="model-form" disabled={!draft.editable || draft.isSaving}>
      {!draft.editable && (
        <p className="sm t2">
          You cannot edit this model: it is managed by a file, Git or kubectl, or you may only view it.
        </p>
      )}
      <Problems problems={problems} place="" />
      <Warnings warnings={draft.warnings} />
      <Section title="Base table" hint="A model has one row for each row of this table.">
        <div className="model-fields">
          <TableSelect
            label="Table"
            value={base?.path ?? spec.table}
            relations={keepsTable && base ? [base] : relations}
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
          <MeasuresSection {...section} saved={namesOf(draft.stored?.resource.spec.measures)} />
        </>
      )}
    </fieldset>
  );
}

/** The result of the latest check. */
export function CheckStatus({ draft: { spec, problems, isChecking, error } }: { draft: ModelDraft }) {
  const count = problems.length;
  const [tone, text] = isChecking
    ? ['', 'Checking']
    : count > 0
      ? ['bad', `${count} ${count === 1 ? 'problem' : 'problems'}`]
      : ['ok', 'No problems'];
  return (
    <span role="status">
      {spec.table !== '' && (count > 0 || !error) && <span className={`tag ${tone}`}>{text}</span>}
    </span>
  );
}
