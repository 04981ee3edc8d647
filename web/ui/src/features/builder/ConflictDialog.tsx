import { useQuery } from '@tanstack/react-query';
import { loadDashboard } from '../../api/index.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { changesBetween } from '../dashboard-model/spec.ts';
import { ChangeList } from '../resources/ChangeList.tsx';
import type { DashboardDraft } from './useDashboardDraft.ts';

interface ConflictDialogProps {
  slug: string;
  draft: DashboardDraft;
  /** Overwrites the currently stored version. */
  onOverwrite: (stored: DashboardResponse) => void;
  onCopy: () => void;
  onClose: () => void;
}

/** Resolves a concurrent edit: shows the differences and lets the user choose which version to keep. */
export function ConflictDialog({ slug, draft, onOverwrite, onCopy, onClose }: ConflictDialogProps) {
  const theirs = useQuery({
    queryKey: ['conflict', slug],
    queryFn: () => loadDashboard(slug),
    staleTime: 0,
    gcTime: 0,
  });
  const stored = theirs.data?.resource.spec;
  return (
    <Dialog label="Another user saved this dashboard" className="wide-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Another user saved this dashboard</h2>
      </div>
      {theirs.error && <ErrorNote error={theirs.error} />}
      {theirs.isPending && <Loading />}
      {theirs.data && stored && (
        <>
          <div className="note">
            <p>Your version differs from the saved version:</p>
            <ChangeList lines={changesBetween(stored, draft.spec)} />
          </div>
          <div className="dialog-foot">
            <button
              type="button"
              className="btn"
              onClick={() => {
                draft.rebase({ spec: stored, version: theirs.data.version }, false);
                onClose();
              }}
            >
              Discard my changes
            </button>
            <button type="button" className="btn" onClick={onCopy}>
              Save as a copy
            </button>
            <button
              type="button"
              className="btn primary"
              onClick={() => {
                draft.rebase({ spec: stored, version: theirs.data.version }, true);
                onOverwrite(theirs.data);
              }}
            >
              Overwrite
            </button>
          </div>
        </>
      )}
    </Dialog>
  );
}
