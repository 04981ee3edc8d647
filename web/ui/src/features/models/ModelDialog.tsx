import type { ModelResponse } from '../../api/structured.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { BreakageDialog } from './BreakageDialog.tsx';
import { ModelConflict } from './ModelConflict.tsx';
import { CheckStatus, ModelForm } from './ModelForm.tsx';
import { type ModelSpec, namesOf } from './modelSpec.ts';
import { useModelDraft } from './useModelDraft.ts';
import { useModelStart } from './useModelStart.ts';

interface ModelDialogProps {
  /** The model to edit; undefined creates a model of `table`. */
  slug: string | undefined;
  table: string | undefined;
  /** Also receives the name of the last measure that was added, if any. */
  onSaved: (slug: string, measure: string | undefined) => void;
  onClose: () => void;
}

/** Edits a model without leaving the chart builder. */
export function ModelDialog({ slug, table, ...callbacks }: ModelDialogProps) {
  const { spec, stored, error } = useModelStart(slug, table);
  if (spec) return <Editor initial={spec} stored={stored} {...callbacks} />;
  return (
    <Dialog label="Model" className="wide-dialog" onClose={callbacks.onClose}>
      {error ? <ErrorNote error={error} /> : <Loading label="Loading the model" />}
    </Dialog>
  );
}

interface EditorProps extends Pick<ModelDialogProps, 'onSaved' | 'onClose'> {
  initial: ModelSpec;
  stored: ModelResponse | undefined;
}

function Editor({ initial, stored, onSaved, onClose }: EditorProps) {
  const draft = useModelDraft(initial, stored);
  const title = stored ? `Edit the model “${initial.title}”` : 'Create a model from this table';
  const done = ({ slug, resource }: ModelResponse) =>
    onSaved(
      slug,
      namesOf(resource.spec.measures).findLast((name) => !draft.savedMeasures.includes(name)),
    );
  if (draft.breakage) return <BreakageDialog breakage={draft.breakage} />;
  if (draft.hasConflict) return <ModelConflict draft={draft} onSaved={done} />;
  return (
    <Dialog label={title} className="model-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">{title}</h2>
        <CheckStatus draft={draft} />
      </div>
      <div className="model-scroll scroll">
        <p className="sm t2">
          {stored
            ? 'Changes apply to every chart that uses this model.'
            : 'A model adds joins, calculated columns and measures to a table. This chart will use it, and other charts can too. It is private until you share it.'}
        </p>
        <ModelForm draft={draft} inBuilder />
      </div>
      {draft.error && <ErrorNote error={draft.error} />}
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Cancel
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={draft.isSaving || (draft.editable && !draft.dirty)}
          onClick={() => (draft.editable ? draft.save(done) : draft.save(done, null))}
        >
          {draft.editable ? 'Save model' : 'Use a copy'}
        </button>
      </div>
    </Dialog>
  );
}
