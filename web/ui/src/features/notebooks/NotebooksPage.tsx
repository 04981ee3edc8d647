import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { Link, useLocation, useSearchParams } from 'wouter';
import { listNotebooks } from '../../api/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { Plus, Upload } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { FolderAccess } from '../sharing/FolderAccess.tsx';
import { NewNotebookForm, UseTemplate, useTemplates } from './NewNotebook.tsx';
import { importNotebook } from './store.ts';

/** Lists notebooks or templates, most recently updated first. */
export function NotebooksPage() {
  const all = useQuery({ queryKey: ['notebooks'], queryFn: listNotebooks });
  const ofTemplates = useSearchParams()[0].get('view') === 'templates';
  const templates = useTemplates(ofTemplates);
  const notebooks = ofTemplates ? templates : all;
  useEffect(() => {
    document.title = 'Notebooks · Weir';
  }, []);
  const shown = [...(notebooks.data ?? [])].sort((a, b) => b.updatedEpochMillis - a.updatedEpochMillis);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Notebooks</h1>
        </div>
        <nav className="tabs" aria-label="Kinds of notebooks">
          <Link href="/n" aria-current={ofTemplates ? undefined : 'page'}>
            All
          </Link>
          <Link href="/n?view=templates" aria-current={ofTemplates ? 'page' : undefined}>
            Templates
          </Link>
        </nav>
        <span className="grow" />
        <FolderAccess />
        <ImportButton />
        <Popover
          title="New notebook"
          align="right"
          width={280}
          buttonClass="btn primary"
          button={
            <>
              <Plus size={14} aria-hidden="true" />
              New notebook
            </>
          }
        >
          {() => <NewNotebookForm />}
        </Popover>
      </header>
      <div className="page-body scroll">
        {notebooks.error && <ErrorNote error={notebooks.error} />}
        {notebooks.isPending && <Loading />}
        {notebooks.data && shown.length === 0 && (
          <p className="mut">
            {ofTemplates
              ? 'No templates yet. Choose “Add to templates” in the menu of a notebook, and share it.'
              : 'No notebooks yet. Click “New notebook” to create one.'}
          </p>
        )}
        {shown.length > 0 && (
          <section className="card scroll" aria-label="Notebooks">
            <table className="t roomy">
              <thead>
                <tr>
                  <th>Title</th>
                  <th>Owner</th>
                  <th className="r">Cells</th>
                  <th>Updated</th>
                  {ofTemplates && (
                    <th>
                      <span className="sr">Actions</span>
                    </th>
                  )}
                </tr>
              </thead>
              <tbody>
                {shown.map((n) => (
                  <tr key={n.slug}>
                    <td>
                      <Link href={`/n/${encodeURIComponent(n.slug)}`}>
                        <b>{n.title}</b>
                      </Link>{' '}
                      <CertifiedMark kind="notebook" slug={n.slug} />
                    </td>
                    <td className="t2">{n.owner}</td>
                    <td className="r">{n.cells}</td>
                    <td className="tn">
                      {dateTime(n.updatedEpochMillis)}{' '}
                      <span className="mut">{ago(n.updatedEpochMillis)}</span>
                    </td>
                    {ofTemplates && (
                      <td className="r">
                        <UseTemplate slug={n.slug} title={n.title} buttonClass="btn small" />
                      </td>
                    )}
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </div>
    </>
  );
}

/** Imports a notebook from a YAML or Jupyter file. */
function ImportButton() {
  const input = useRef<HTMLInputElement>(null);
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const store = useMutation({
    mutationFn: (file: File) => importNotebook(client, file),
    onSuccess: (slug) => navigate(`/n/${encodeURIComponent(slug)}`),
  });
  return (
    <>
      <input
        ref={input}
        type="file"
        accept=".yaml,.yml,.json,.ipynb"
        aria-label="Notebook file"
        hidden
        onChange={(event) => {
          const [file] = event.target.files ?? [];
          if (file) store.mutate(file);
          event.target.value = '';
        }}
      />
      <button
        type="button"
        className="btn"
        title="Import a notebook from a Jupyter or YAML file"
        disabled={store.isPending}
        onClick={() => input.current?.click()}
      >
        <Upload size={14} aria-hidden="true" />
        Import
      </button>
      {store.error && (
        <Dialog label="Import" onClose={() => store.reset()}>
          <div className="confirm">
            <ErrorNote error={store.error} />
            <div className="row">
              <span className="grow" />
              <button type="button" className="btn" onClick={() => store.reset()}>
                Close
              </button>
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
