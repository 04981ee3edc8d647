import { useMutation, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Upload } from '../../ui/icons.ts';

const SupersetDialog = lazy(() =>
  import('../superset/SupersetDialog.tsx').then((m) => ({ default: m.SupersetDialog })),
);

/** Imports a dashboard from YAML, or dashboards from a Superset export. Asks before replacing a dashboard. */
export function ImportButton() {
  const input = useRef<HTMLInputElement>(null);
  const [archive, setArchive] = useState<File | null>(null);
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const store = useMutation({
    mutationFn: async ({ file, overwrite }: { file: File; overwrite: boolean }) => {
      const { importDashboard } = await import('../dashboard-model/save.ts');
      return importDashboard(client, await file.text(), overwrite);
    },
    onSuccess: (slug) => navigate(`/d/${encodeURIComponent(slug)}`),
  });
  const taken = store.error instanceof WeirError && store.error.code === 'COMMIT_CONFLICT';
  return (
    <>
      <input
        ref={input}
        type="file"
        accept=".yaml,.yml,.json,.zip"
        aria-label="Dashboard file"
        hidden
        onChange={(event) => {
          const [file] = event.target.files ?? [];
          if (file && /\.zip$/i.test(file.name)) setArchive(file);
          else if (file) store.mutate({ file, overwrite: false });
          event.target.value = '';
        }}
      />
      <button
        type="button"
        className="btn"
        title="Import a dashboard from YAML or from a Superset export (zip)"
        onClick={() => input.current?.click()}
      >
        <Upload size={14} aria-hidden="true" />
        Import
      </button>
      {archive && (
        <Suspense fallback={null}>
          <SupersetDialog file={archive} onClose={() => setArchive(null)} />
        </Suspense>
      )}
      {store.error && (
        <Dialog label="Upload" onClose={() => store.reset()}>
          <div className="confirm">
            {taken ? (
              <h2>A dashboard with this name already exists. Replace it?</h2>
            ) : (
              <ErrorNote error={store.error} />
            )}
            <div className="row">
              <span className="grow" />
              <button type="button" className="btn" onClick={() => store.reset()}>
                {taken ? 'Cancel' : 'Close'}
              </button>
              {taken && store.variables && (
                <button
                  type="button"
                  className="btn danger"
                  onClick={() => store.mutate({ file: store.variables.file, overwrite: true })}
                >
                  Replace
                </button>
              )}
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
