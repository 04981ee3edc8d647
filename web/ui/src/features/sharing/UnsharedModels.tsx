import { useMutation, useQueryClient } from '@tanstack/react-query';
import { loadSharing, type SharedKind, type SharingResponse, saveSharing } from '../../api/sharing.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { keyOf, labelOf } from './grants.ts';

type UnsharedModel = SharingResponse['unsharedModels'][number];

/** Lets the recipients view a model, and retains its other grants. */
async function share({ slug, everyone, recipients }: UnsharedModel) {
  const current = await loadSharing('model', slug);
  // A grant whose user or role no longer exists would stay bound to it.
  const listed = current.recipients.map(({ grant }) => grant);
  const others = listed.filter((grant) => !recipients.some((added) => keyOf(added) === keyOf(grant)));
  if (!everyone && others.length < listed.length)
    await saveSharing('model', slug, { visibility: current.visibility, grants: others });
  await saveSharing(
    'model',
    slug,
    everyone
      ? { visibility: 'Everyone', grants: listed }
      : { visibility: current.visibility, grants: [...others, ...recipients] },
  );
}

interface UnsharedModelsProps {
  kind: SharedKind;
  slug: string;
  models: UnsharedModel[];
}

/** Names the models of an object that its recipients cannot open, and offers to share them. */
export function UnsharedModels({ kind, slug, models }: UnsharedModelsProps) {
  const client = useQueryClient();
  const grant = useMutation({
    mutationFn: share,
    onSettled: () => client.invalidateQueries({ queryKey: ['sharing', kind, slug] }),
  });
  if (models.length === 0 && !grant.isSuccess) return null;
  return (
    <section aria-label="Models">
      <h3>Models</h3>
      {models.map((model) => (
        <div key={model.slug} className="unshared-model">
          <div>
            <span className="warn">
              {model.everyone ? 'Not everyone can' : `${model.recipients.map(labelOf).join(', ')} cannot`}{' '}
              open the model “{model.title}”.
            </span>{' '}
            <span className="t2">
              {model.inSql
                ? 'The SQL queries on it fail for them.'
                : 'They see its charts, but cannot explore or copy them.'}{' '}
              {model.managed
                ? 'It is managed by a file, Git or kubectl: share it there.'
                : !model.editable && `Ask ${model.owner} to share it.`}
            </span>
          </div>
          {model.editable && (
            <button
              type="button"
              className="btn"
              aria-label={`Share the model ${model.title}${model.everyone ? ' with everyone' : ''}`}
              disabled={grant.isPending}
              onClick={() => grant.mutate(model)}
            >
              Share the model
            </button>
          )}
        </div>
      ))}
      {grant.error && <ErrorNote error={grant.error} />}
      {grant.isSuccess && (
        <p className="t2" role="status">
          The model “{grant.variables.title}” is now shared with{' '}
          {grant.variables.everyone ? 'everyone' : 'them'}.
        </p>
      )}
    </section>
  );
}
