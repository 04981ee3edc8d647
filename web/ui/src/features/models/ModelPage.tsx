import { useEffect, useState } from 'react';
import { Link, useLocation, useSearchParams } from 'wouter';
import { type ModelResponse, modelApi } from '../../api/structured.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChartColumn, FileText, Trash2 } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { CertifiedBadge } from '../certification/CertifiedBadge.tsx';
import { DraftActions } from '../drafts/DraftActions.tsx';
import { LibraryMenu } from '../library/LibraryMenu.tsx';
import { YamlDialog } from '../resources/YamlDialog.tsx';
import { useCanShare } from '../sharing/roles.ts';
import { ShareButton } from '../sharing/ShareButton.tsx';
import { SharingDialog } from '../sharing/SharingDialog.tsx';
import { objectPath } from '../shell/sections.ts';
import { useMoveToTrash } from '../trash/useMoveToTrash.ts';
import { BreakageDialog } from './BreakageDialog.tsx';
import { ModelConflict } from './ModelConflict.tsx';
import { CheckStatus, ModelForm } from './ModelForm.tsx';
import type { ModelSpec } from './modelSpec.ts';
import { exploreModelPath, modelPath } from './requests.ts';
import { SqlUsage } from './SqlUsage.tsx';
import { type ModelDraft, useModelDraft } from './useModelDraft.ts';
import { useModelStart } from './useModelStart.ts';

/** Edits a model, or creates one, optionally for a given table (`?table=`). */
export function ModelPage({ slug }: { slug?: string }) {
  const [search] = useSearchParams();
  const { spec, stored, error } = useModelStart(slug, search.get('table') ?? '');
  if (spec) return <Editor initial={spec} opened={stored} />;
  return (
    <div className="page-body">
      <h1 className="sr">Model</h1>
      {error ? <ErrorNote error={error} /> : <Loading label="Loading the model" />}
    </div>
  );
}

function Editor({ initial, opened }: { initial: ModelSpec; opened: ModelResponse | undefined }) {
  const draft = useModelDraft(initial, opened);
  const { spec, stored } = draft;
  const [, navigate] = useLocation();
  const title = stored?.resource.spec.title ?? 'New model';
  useEffect(() => {
    document.title = `${title} · Weir`;
  }, [title]);
  const show = (saved: ModelResponse) => navigate(modelPath(saved.slug), { replace: !opened });
  const onSaved = (saved: ModelResponse) => saved.slug !== opened?.slug && show(saved);
  const canSave = draft.editable && draft.dirty && spec.table !== '' && !draft.isSaving;
  useHotkeys([
    { keys: 'ctrl+s', description: 'Save', run: () => canSave && draft.save(onSaved), inInputs: true },
  ]);
  const explore = ({ slug }: ModelResponse) => navigate(exploreModelPath(slug));
  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          <Link href="/models">Models</Link>
          <span className="sep">/</span>
          <h1>{title}</h1>
        </nav>
        {stored && <CertifiedBadge kind="model" slug={stored.slug} />}
        <CheckStatus draft={draft} />
        <span className="grow" />
        {stored && draft.editable && <TrashButton model={stored} />}
        {stored && <LibraryMenu kind="model" slug={stored.slug} />}
        {stored && <DraftActions kind="model" object={stored} unsaved={draft.dirty} />}
        <YamlButton draft={draft} />
        {stored && <Sharing model={stored} onClosed={draft.reloadSharing} />}
        <button
          type="button"
          className="btn"
          disabled={draft.dirty && !canSave}
          onClick={() => (stored && !draft.dirty ? explore(stored) : draft.save(explore))}
        >
          <ChartColumn size={14} aria-hidden="true" />
          {draft.dirty ? 'Save and explore' : 'Explore'}
        </button>
        {draft.editable ? (
          <button
            type="button"
            className="btn primary"
            title="Save (Ctrl S)"
            disabled={!canSave}
            onClick={() => draft.save(onSaved)}
          >
            {draft.dirty ? 'Save' : 'Saved'}
          </button>
        ) : (
          <button
            type="button"
            className="btn primary"
            disabled={draft.isSaving}
            onClick={() => draft.save(onSaved, null)}
          >
            Save a copy
          </button>
        )}
      </header>
      {draft.error && <ErrorNote error={draft.error} />}
      <div className="page-body model-scroll scroll">
        {stored && <UsedBy model={stored} />}
        <ModelForm draft={draft} />
        {stored && <SqlUsage model={stored} />}
      </div>
      {draft.breakage && <BreakageDialog breakage={draft.breakage} />}
      {draft.hasConflict && <ModelConflict draft={draft} onSaved={onSaved} />}
    </>
  );
}

function UsedBy({ model: { usedBy } }: { model: ModelResponse }) {
  if (usedBy.length === 0) return null;
  return (
    <p className="sm t2 model-users">
      Used by
      {usedBy.map(({ kind, slug, title }) => (
        <Link key={`${kind}/${slug}`} href={objectPath(kind, slug)}>
          {title}
        </Link>
      ))}
    </p>
  );
}

function Sharing({ model: { slug, resource }, onClosed }: { model: ModelResponse; onClosed: () => void }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    onClosed();
  };
  return (
    <>
      <ShareButton spec={resource.spec} onClick={() => setOpen(true)} />
      {isOpen && <SharingDialog kind="model" slug={slug} title={resource.spec.title} onClose={close} />}
    </>
  );
}

function TrashButton({ model: { slug, owner } }: { model: ModelResponse }) {
  const trash = useMoveToTrash();
  const [, navigate] = useLocation();
  if (!useCanShare(owner)) return null;
  return (
    <button
      type="button"
      className="btn ghost icon"
      aria-label="Move to trash"
      title="Move to trash"
      onClick={() => trash({ kind: 'model', slug }, () => navigate('/models'))}
    >
      <Trash2 size={16} aria-hidden="true" />
    </button>
  );
}

function YamlButton({ draft }: { draft: ModelDraft }) {
  const [isOpen, setOpen] = useState(false);
  const edit = {
    check: (resource: ModelResponse['resource']) =>
      modelApi.check(draft.stored?.slug ?? resource.metadata.name, resource),
    apply: (resource: ModelResponse['resource']) => {
      setOpen(false);
      draft.change(resource.spec);
    },
  };
  return (
    <>
      <button type="button" className="btn ghost" onClick={() => setOpen(true)}>
        <FileText size={14} aria-hidden="true" />
        YAML
      </button>
      {isOpen && (
        <YamlDialog
          resource={draft.resource}
          edit={draft.editable ? edit : undefined}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
