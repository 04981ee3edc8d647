import { listNotebookVersions, loadNotebookVersion } from '../../api/index.ts';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { VersionsDialog } from '../resources/VersionsDialog.tsx';
import { withSharingOf } from '../sharing/visibility.ts';
import { changesBetween } from './notebook.ts';

interface NotebookVersionsProps {
  notebook: NotebookResponse;
  /** The current spec, including unsaved changes. */
  spec: NotebookSpec;
  /** Replaces the spec; null if the notebook is read-only. */
  change: ((spec: NotebookSpec) => void) | null;
  onClose: () => void;
}

/** The version history of a notebook. Restoring a version is a single edit that can be undone. */
export function NotebookVersions({ notebook, spec, change, onClose }: NotebookVersionsProps) {
  const { slug, version } = notebook;
  return (
    <VersionsDialog
      kind="notebook"
      slug={slug}
      title={spec.title}
      version={version}
      list={() => listNotebookVersions(slug)}
      load={(old) => loadNotebookVersion(slug, old)}
      changesSince={(old) => changesBetween(old.spec, spec)}
      restore={change && (async (old) => change(withSharingOf(old.spec, spec)))}
      onClose={onClose}
    />
  );
}
