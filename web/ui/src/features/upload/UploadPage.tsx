import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useLocation } from 'wouter';
import { loadCatalog } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { bytes } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { FileForm } from './FileForm.tsx';
import { LoadedNote } from './LoadedNote.tsx';
import { LoadProgress } from './LoadProgress.tsx';
import { nameForTable, type Target, tablePath } from './plan.ts';
import { SeveralFiles } from './SeveralFiles.tsx';
import { useUploadTargets } from './targets.ts';
import { type FileSetting, useFileForm } from './useFileForm.ts';

interface UploadPageProps {
  files: File[];
  /** The namespace and table that were open in the catalog, used as the default target. */
  namespace: string | undefined;
  table: string | undefined;
  onClose: () => void;
}

/** Previews how files will be parsed, and loads each into a table. */
export function UploadPage({ files, namespace, table, onClose }: UploadPageProps) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  const targets = useUploadTargets();
  const file = files.length === 1 ? files[0] : undefined;
  const title = file?.name ?? `${files.length} files`;
  useEffect(() => {
    document.title = `Load ${title} · Weir`;
  }, [title]);
  if (!catalog.data || !targets.data) {
    const error = catalog.error ?? targets.error;
    return error ? <ErrorNote error={error} /> : <Loading />;
  }
  const places = { catalog: catalog.data, targets: targets.data, namespace };
  return file ? (
    <OneFile setting={{ ...places, file, table, proposed: nameForTable(file.name) }} onClose={onClose} />
  ) : (
    <SeveralFiles files={files} places={places} onClose={onClose} />
  );
}

function OneFile({ setting, onClose }: { setting: FileSetting; onClose: () => void }) {
  const { file } = setting;
  const [, navigate] = useLocation();
  const open = (target: Target) => {
    onClose();
    navigate(tablePath(target));
  };
  const form = useFileForm(setting, ({ rejected, notes }, target) => {
    if (rejected === 0 && notes.length === 0) open(target);
  });
  const { isLoading, progress, cancel, loaded } = form.load;
  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          <h1>Load {file.name}</h1>
          <span>{bytes(file.size)}</span>
        </nav>
        <span className="grow" />
        <button type="button" className="btn ghost" onClick={onClose}>
          Back
        </button>
        <button type="button" className="btn primary" disabled={!form.ready} onClick={form.start}>
          Load
        </button>
      </header>
      {isLoading && <LoadProgress size={file.size} progress={progress} onCancel={cancel} />}
      {loaded ? (
        <div className="page-body">
          <LoadedNote loaded={loaded} onOpen={() => open(form.choices.target)} />
        </div>
      ) : (
        <FileForm form={form} className="page-body" />
      )}
    </>
  );
}
