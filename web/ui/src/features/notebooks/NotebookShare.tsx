import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { folderOf } from '../sharing/folders.ts';
import { SharingDialog } from '../sharing/SharingDialog.tsx';

interface NotebookShareProps {
  notebook: NotebookResponse;
  /** The current spec, including unsaved changes. */
  spec: NotebookSpec;
  onClose: () => void;
}

/** Edits who can view or edit a notebook. */
export function NotebookShare({ notebook, spec, onClose }: NotebookShareProps) {
  return (
    <SharingDialog
      kind="notebook"
      slug={notebook.slug}
      title={spec.title}
      folder={folderOf({ ...notebook.resource, spec })}
      onClose={onClose}
    />
  );
}
