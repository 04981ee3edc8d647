import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { SavedVersion } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { ChangeList } from './ChangeList.tsx';
import { YamlDialog } from './YamlDialog.tsx';
import type { Resource } from './yaml.ts';
import './resources.css';

/** The versioned resource (a dashboard or notebook) and the operations on its history. */
interface VersionsDialogProps<R extends Resource> {
  kind: 'dashboard' | 'notebook';
  slug: string;
  title: string;
  /** The current version number. */
  version: number;
  list: () => Promise<SavedVersion[]>;
  load: (version: number) => Promise<R>;
  /** Describes the changes from `old` to the current version, one per line. */
  changesSince: (old: R) => string[];
  /** Saves `old` as the new current version; null if the resource is read-only. */
  restore: ((old: R) => Promise<unknown>) | null;
  onClose: () => void;
}

/** Lists the saved versions of a resource. Shows the changes and YAML of each, and can restore it. */
export function VersionsDialog<R extends Resource>(props: VersionsDialogProps<R>) {
  const { kind, slug, title, version, list, load, onClose } = props;
  /** The selected version; null for the current version. */
  const [chosen, setChosen] = useState<number | null>(null);
  const versions = useQuery({
    queryKey: [kind, 'versions', slug, version],
    queryFn: list,
    placeholderData: (previous) => previous,
  });
  const selectedVersion = useQuery({
    queryKey: [kind, 'version', slug, chosen],
    queryFn: () => load(chosen as number),
    enabled: chosen !== null,
  });
  return (
    <Dialog label="Versions" className="wide-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Versions of “{title}”</h2>
      </div>
      {versions.error && <ErrorNote error={versions.error} />}
      {versions.isPending && <Loading />}
      <div className="versions">
        <ol className="version-list" aria-label="Saved versions">
          {versions.data?.map((saved, i) => (
            <li key={saved.version}>
              <VersionButton
                saved={saved}
                isCurrent={i === 0}
                pressed={i === 0 ? chosen === null : saved.version === chosen}
                onClick={() => setChosen(i === 0 ? null : saved.version)}
              />
            </li>
          ))}
        </ol>
        <div className="version-detail">
          {chosen === null && <p className="t2">This is the current {kind}. Select a version to compare.</p>}
          {selectedVersion.error && <ErrorNote error={selectedVersion.error} />}
          {chosen !== null && selectedVersion.isPending && <Loading />}
          {selectedVersion.data && chosen !== null && (
            <VersionDetails {...props} chosen={chosen} old={selectedVersion.data} />
          )}
        </div>
      </div>
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

interface VersionButtonProps {
  saved: SavedVersion;
  isCurrent: boolean;
  pressed: boolean;
  onClick: () => void;
}

function VersionButton({ saved, isCurrent, pressed, onClick }: VersionButtonProps) {
  return (
    <button type="button" className="btn ghost version" aria-pressed={pressed} onClick={onClick}>
      <span title={dateTime(saved.savedEpochMillis)}>{ago(saved.savedEpochMillis)}</span>
      <span className="t2">
        {saved.savedBy}
        {isCurrent && ' · current'}
      </span>
    </button>
  );
}

type VersionDetailsProps<R extends Resource> = VersionsDialogProps<R> & { chosen: number; old: R };

function VersionDetails<R extends Resource>({
  chosen,
  old,
  changesSince,
  restore,
  onClose,
}: VersionDetailsProps<R>) {
  const [yaml, setYaml] = useState(false);
  const restoring = useMutation({ mutationFn: async () => restore?.(old), onSuccess: onClose });
  return (
    <>
      <p>Changes since version {chosen}:</p>
      <ChangeList lines={changesSince(old)} />
      {restoring.error && <ErrorNote error={restoring.error} />}
      <div className="row">
        <button type="button" className="btn" onClick={() => setYaml(true)}>
          View YAML
        </button>
        {restore && (
          <button
            type="button"
            className="btn primary"
            disabled={restoring.isPending}
            onClick={() => restoring.mutate()}
          >
            Restore this version
          </button>
        )}
      </div>
      {yaml && <YamlDialog resource={old} onClose={() => setYaml(false)} />}
    </>
  );
}
