import { useMutation } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { type DraftTarget, openDraft } from '../../api/drafts.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Pencil } from '../../ui/icons.ts';
import { useCanShare } from '../sharing/roles.ts';
import { objectPath } from '../shell/sections.ts';

const ProposalDialog = lazy(() =>
  import('./ProposalDialog.tsx').then((m) => ({ default: m.ProposalDialog })),
);

interface DraftActionsProps {
  kind: DraftTarget['kind'];
  object: { slug: string; owner: string; resource: { metadata: { annotations?: Record<string, string> } } };
  /** Whether the editor has changes that a proposal would miss. */
  unsaved?: boolean;
}

/** Offers a draft of a managed object, or the proposal of a draft. Renders nothing for other objects. */
export function DraftActions(props: DraftActionsProps) {
  const annotations = props.object.resource.metadata.annotations ?? {};
  if ('weir.dev/managed-by' in annotations) return <EditButton kind={props.kind} slug={props.object.slug} />;
  const source = annotations['weir.dev/draft-of'];
  return source ? <ProposeButton {...props} source={source} /> : null;
}

function EditButton({ kind, slug }: DraftTarget) {
  const [, navigate] = useLocation();
  const open = useMutation({
    mutationFn: () => openDraft({ kind, slug }),
    onSuccess: (draft) => navigate(objectPath(kind, draft.slug) + (kind === 'dashboard' ? '/edit' : '')),
  });
  return (
    <>
      <button
        type="button"
        className="btn draft-button not-on-phone"
        title="Change a private copy, then propose the change"
        disabled={open.isPending}
        onClick={() => open.mutate()}
      >
        <Pencil size={14} aria-hidden="true" />
        Edit as draft
      </button>
      {open.error && (
        <Dialog label="The draft cannot be created" onClose={open.reset}>
          <ErrorNote error={open.error} />
          <div className="dialog-foot">
            <button type="button" className="btn" onClick={open.reset}>
              Close
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}

function ProposeButton({ kind, object, unsaved, source }: DraftActionsProps & { source: string }) {
  const [isOpen, setOpen] = useState(false);
  const isOwner = useCanShare(object.owner);
  return (
    <>
      <Link className="tag" href={objectPath(kind, source)} title={`Open the managed ${kind}`}>
        {kind === 'report' || kind === 'notebook' ? 'draft, runs no schedule' : 'draft'}
      </Link>
      {isOwner && (
        <button
          type="button"
          className="btn"
          disabled={unsaved}
          title={unsaved ? 'The draft has unsaved changes' : undefined}
          onClick={() => setOpen(true)}
        >
          Propose change
        </button>
      )}
      {isOpen && (
        <Suspense fallback={null}>
          <ProposalDialog
            draft={{ kind, slug: object.slug }}
            source={source}
            onClose={() => setOpen(false)}
          />
        </Suspense>
      )}
    </>
  );
}
