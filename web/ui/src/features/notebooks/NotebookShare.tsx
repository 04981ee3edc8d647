import { useQueryClient } from '@tanstack/react-query';
import { saveNotebook } from '../../api/index.ts';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { RoleGrants } from '../sharing/RoleGrants.tsx';
import { useCanShare } from '../sharing/roles.ts';
import { resourceOf } from './notebook.ts';
import { notebookKey } from './useNotebookDraft.ts';

interface NotebookShareProps {
  notebook: NotebookResponse;
  /** The current spec, including unsaved changes. */
  spec: NotebookSpec;
  onClose: () => void;
}

/** Edits the roles that can view or edit a notebook. */
export function NotebookShare({ notebook, spec, onClose }: NotebookShareProps) {
  const { slug, resource, owner, editable } = notebook;
  const client = useQueryClient();
  const own = useCanShare(owner);
  return (
    <Dialog label="Share" className="share-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Share “{spec.title}”</h2>
      </div>
      <div className="share-body">
        <RoleGrants
          kind="notebook"
          owner={owner}
          grants={resource.spec.grants ?? []}
          readOnly={!own || editable === false}
          save={(grants) => saveNotebook(slug, resourceOf(slug, { ...spec, grants }, resource))}
          onSaved={() => client.invalidateQueries({ queryKey: notebookKey(slug) })}
        />
      </div>
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}
