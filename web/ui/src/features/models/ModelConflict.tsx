import { useQuery } from '@tanstack/react-query';
import { type ModelResponse, modelApi } from '../../api/structured.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { ChangeList } from '../resources/ChangeList.tsx';
import { changesOf, isSame } from '../resources/changes.ts';
import type { ModelSpec } from './modelSpec.ts';
import type { ModelDraft } from './useModelDraft.ts';

const TITLE = 'Another user saved this model';

function changesBetween(old: ModelSpec, now: ModelSpec): string[] {
  const settings = ['title', 'description', 'table', 'namespace'] as const;
  return [
    ...settings.filter((key) => !isSame(old[key], now[key])).map((key) => `The field “${key}” was changed`),
    ...changesOf('Join', old.joins ?? [], now.joins ?? []),
    ...changesOf('Column', old.columns ?? [], now.columns ?? []),
    ...changesOf('Field', old.fields ?? [], now.fields ?? []),
    ...changesOf('Measure', old.measures ?? [], now.measures ?? []),
  ];
}

/** Resolves a concurrent edit: shows the differences and lets the user choose which version to keep. */
export function ModelConflict({
  draft,
  onSaved,
}: {
  draft: ModelDraft;
  onSaved: (saved: ModelResponse) => void;
}) {
  const slug = draft.stored?.slug ?? '';
  const { data: theirs, error } = useQuery({
    queryKey: ['model-conflict', slug],
    queryFn: () => modelApi.load(slug),
    gcTime: 0,
  });
  return (
    <Dialog label={TITLE} className="wide-dialog" onClose={draft.dismissConflict}>
      <div className="card-head">
        <h2 className="grow">{TITLE}</h2>
      </div>
      {error ? <ErrorNote error={error} /> : !theirs && <Loading />}
      {theirs && (
        <div className="note">
          <p>Your version differs from the saved version:</p>
          <ChangeList lines={changesBetween(theirs.resource.spec, draft.resource.spec)} />
        </div>
      )}
      <div className="dialog-foot">
        <button
          type="button"
          className="btn"
          disabled={!theirs}
          onClick={() => {
            if (theirs) draft.adopt(theirs);
            draft.dismissConflict();
          }}
        >
          Discard my changes
        </button>
        <button type="button" className="btn" onClick={() => draft.save(onSaved, null)}>
          Save as a copy
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={!theirs}
          onClick={() => draft.save(onSaved, theirs)}
        >
          Overwrite
        </button>
      </div>
    </Dialog>
  );
}
