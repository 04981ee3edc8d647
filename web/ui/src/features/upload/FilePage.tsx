import { useEffect, useState } from 'react';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { FilePicker } from './ChooseFile.tsx';
import { canUpload, useUploadTargets } from './targets.ts';
import { UploadPage } from './UploadPage.tsx';

/** Asks for the files to load, or explains why the user cannot load one. */
export function FilePage() {
  const [files, setFiles] = useState<File[] | null>(null);
  const targets = useUploadTargets();
  useEffect(() => {
    if (!files) document.title = 'Upload · Weir';
  }, [files]);
  if (files)
    return (
      <UploadPage files={files} namespace={undefined} table={undefined} onClose={() => setFiles(null)} />
    );
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Upload</h1>
        </div>
      </header>
      <div className="page-body">
        {targets.error && <ErrorNote error={targets.error} />}
        {targets.isPending && <Loading />}
        {targets.data &&
          (canUpload(targets.data) ? (
            <section className="card file-page">
              <h2>Load files into tables</h2>
              <p className="t2">
                Choose CSV, Excel, JSON or Parquet files, or drop them anywhere on this page. Each becomes a
                table, and you can check its columns before anything is stored.
              </p>
              <FilePicker onFiles={setFiles} label="Choose files" primary />
            </section>
          ) : (
            <section className="card file-page">
              <h2>You cannot upload files</h2>
              <p className="t2">
                Your roles do not allow creating tables or adding rows. Ask an administrator for the Create
                privilege on a namespace, or the Insert privilege on a table.
              </p>
            </section>
          ))}
      </div>
    </>
  );
}
