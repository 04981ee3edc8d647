import { useCallback, useId, useRef, useState } from 'react';
import { Link } from 'wouter';
import { FileCard, type FileState } from './FileCard.tsx';
import { namesForTables } from './plan.ts';
import type { FileSetting } from './useFileForm.ts';

interface SeveralFilesProps {
  files: File[];
  places: Pick<FileSetting, 'catalog' | 'targets' | 'namespace'>;
  onClose: () => void;
}

/** Loads each file into its own table, one after another. A file that fails does not stop the others. */
export function SeveralFiles({ files, places, onClose }: SeveralFilesProps) {
  const queue = useId();
  const [states, setStates] = useState<FileState[]>(() => files.map(() => 'checking'));
  const starts = useRef<((() => void) | null)[]>([]);
  const report = useCallback(
    (index: number, state: FileState) =>
      setStates((all) => all.map((each, at) => (at === index ? state : each))),
    [],
  );
  const count = (wanted: FileState) => states.filter((state) => state === wanted).length;
  const [ready, loaded, blocked] = [count('ready'), count('loaded'), count('blocked')];
  const startAll = () => {
    for (const [at, state] of states.entries()) if (state === 'ready') starts.current[at]?.();
  };
  const names = namesForTables(files.map((file) => file.name));
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Load {files.length} files</h1>
        </div>
        <span className="grow" />
        <button type="button" className="btn ghost" onClick={onClose}>
          Back
        </button>
        {loaded > 0 && (
          <Link className={loaded === files.length ? 'btn primary' : 'btn'} href="/explore">
            Create chart
          </Link>
        )}
        {loaded < files.length && (
          <button
            type="button"
            className="btn primary"
            disabled={ready === 0 || count('checking') > 0}
            onClick={startAll}
          >
            {ready === 0 ? 'Load' : `Load ${ready} ${ready === 1 ? 'file' : 'files'}`}
          </button>
        )}
      </header>
      <div className="page-body scroll file-cards">
        <p className="t2" role="status">
          {loaded} of {files.length} files loaded, each into its own table.
          {blocked > 0 && ` ${blocked} ${blocked === 1 ? 'needs' : 'need'} your attention.`}
        </p>
        {files.map((file, at) => (
          <FileCard
            key={names[at]}
            index={at}
            setting={{ ...places, file, table: undefined, proposed: names[at] ?? '', queue }}
            onState={report}
            onLeave={onClose}
            ref={(start) => {
              starts.current[at] = start;
            }}
          />
        ))}
      </div>
    </>
  );
}
