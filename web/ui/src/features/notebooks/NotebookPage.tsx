import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { loadNotebook } from '../../api/index.ts';
import type { NotebookResponse, Session } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { useSession } from '../session/session.ts';
import { SaveNotes } from './NotebookHeader.tsx';
import { NotebookView } from './NotebookView.tsx';
import { notebookKey, OpenDraft, useNotebookDraft } from './useNotebookDraft.ts';
import '../builder/builder.css';

import './notebooks.css';

/** Polling interval for the notebook's run status. */
const REFETCH_MILLIS = 3000;

/** A notebook. Editors can change it, and all viewers can run it. */
export function NotebookPage({ slug }: { slug: string }) {
  const notebook = useQuery({
    queryKey: notebookKey(slug),
    queryFn: () => loadNotebook(slug),
    refetchInterval: REFETCH_MILLIS,
  });
  const session = useSession();
  const title = notebook.data?.resource.spec.title;
  useEffect(() => {
    document.title = `${title ?? 'Notebook'} · Weir`;
  }, [title]);
  if (!notebook.data && notebook.error) {
    return (
      <div className="page-body">
        <h1 className="sr">Notebook</h1>
        <ErrorNote error={notebook.error} />
      </div>
    );
  }
  if (!notebook.data || !session.data) return <Loading label="Loading the notebook" />;
  return <LiveNotebook notebook={notebook.data} session={session.data} />;
}

/** Shows the live, shared document, or the saved notebook until the live document has arrived. */
function LiveNotebook({ notebook, session }: { notebook: NotebookResponse; session: Session }) {
  const editor = useNotebookDraft(notebook.slug, session);
  const { draft, view } = editor;
  return (
    <OpenDraft.Provider value={draft}>
      <NotebookView
        notebook={notebook}
        spec={view.spec ?? notebook.resource.spec}
        editor={view.editable ? editor : null}
        collaborators={view.collaborators}
      />
      {!view.editable && view.error != null && <SaveNotes editor={editor} />}
    </OpenDraft.Provider>
  );
}
