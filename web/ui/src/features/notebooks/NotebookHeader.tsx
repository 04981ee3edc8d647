import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { timeOfDay } from '../../ui/format.ts';
import { CircleCheck, Redo2, Undo2, X } from '../../ui/icons.ts';
import { CertifiedBadge } from '../certification/CertifiedBadge.tsx';
import { DraftActions } from '../drafts/DraftActions.tsx';
import { AutomationButtons } from './AutomationButtons.tsx';
import { type Collaborator, initialsOf } from './collaborators.ts';
import type { DraftState, NotebookDraft } from './draft.ts';
import { NotebookMenu } from './NotebookMenu.tsx';

/** The draft of a notebook and its current state. */
export interface DraftHandle {
  draft: NotebookDraft;
  view: DraftState;
}

interface HeaderProps {
  notebook: NotebookResponse;
  spec: NotebookSpec;
  /** Null if the notebook is read-only. */
  editor: DraftHandle | null;
  /** Other users who have the notebook open. */
  collaborators: Collaborator[];
  children: ReactNode;
}

const COLLABORATORS_SHOWN = 5;

/** The avatars of the other users who have the notebook open. */
function Collaborators({ collaborators }: { collaborators: Collaborator[] }) {
  if (collaborators.length === 0) return null;
  const names = collaborators.map(({ name }) => name).join(', ');
  return (
    <span className="people" role="img" aria-label={`Also here: ${names}`} title={`Also here: ${names}`}>
      {collaborators.slice(0, COLLABORATORS_SHOWN).map(({ name, color }) => (
        <span key={name} className="avatar" style={{ background: color }}>
          {initialsOf(name)}
        </span>
      ))}
      {collaborators.length > COLLABORATORS_SHOWN && (
        <span className="sm mut">+{collaborators.length - COLLABORATORS_SHOWN}</span>
      )}
    </span>
  );
}

/** The notebook's toolbar: title, save state, collaborators and actions. */
export function NotebookHeader({ notebook, spec, editor, collaborators, children }: HeaderProps) {
  const folders = (spec.folder ?? '').split('/').filter(Boolean);
  const managed = Object.keys(notebook.resource.metadata.annotations ?? {}).includes('weir.dev/managed-by');
  const change = editor && ((next: NotebookSpec) => editor.draft.change({ ...next }));
  const badge = <CertifiedBadge kind="notebook" slug={notebook.slug} />;
  const { undo, redo } = editor?.view ?? {};
  return (
    <header className="page-head edit-head notebook-head">
      <nav className="crumb" aria-label="Breadcrumb">
        <Link href="/n">Notebooks</Link>
        {folders.map((folder) => (
          <Fragment key={folder}>
            <span className="sep">/</span>
            <span>{folder}</span>
          </Fragment>
        ))}
        <span className="sep">/</span>
        <h1 className={editor ? 'sr' : ''}>{spec.title}</h1>
      </nav>
      {!editor && badge}
      {editor ? (
        <>
          <TitleInput
            title={spec.title}
            onChange={(title) => editor.draft.change({ ...spec, title }, true)}
          />
          {badge}
          <SaveState view={editor.view} />
          <button
            type="button"
            className="btn ghost icon"
            aria-label="Undo"
            title="Undo (Ctrl Z)"
            disabled={!undo}
            onClick={() => undo?.()}
          >
            <Undo2 size={16} aria-hidden="true" />
          </button>
          <button
            type="button"
            className="btn ghost icon"
            aria-label="Redo"
            title="Redo (Ctrl Y)"
            disabled={!redo}
            onClick={() => redo?.()}
          >
            <Redo2 size={16} aria-hidden="true" />
          </button>
        </>
      ) : notebook.editable ? (
        <span className="grow sm mut" role="status">
          Connecting
        </span>
      ) : (
        <>
          <span
            className="tag"
            title={
              managed
                ? 'This notebook is managed by a file, Git or kubectl. Edit it there, or save a copy.'
                : "Ask the notebook's owner or an administrator for edit permission, or save a copy."
            }
          >
            {managed ? 'read-only, managed externally' : `read-only, owned by ${notebook.owner}`}
          </span>
          <span className="grow" />
        </>
      )}
      <Collaborators collaborators={collaborators} />
      <DraftActions
        kind="notebook"
        object={notebook}
        unsaved={Boolean(editor?.view.saving || editor?.view.error)}
      />
      <AutomationButtons notebook={notebook} spec={spec} change={change} />
      <NotebookMenu notebook={notebook} spec={spec} change={change} />
      {children}
    </header>
  );
}

/** Edits the title, which wraps on a narrow screen. An empty title is not applied. */
function TitleInput({ title, onChange }: { title: string; onChange: (title: string) => void }) {
  const [empty, setEmpty] = useState<string | null>(null);
  return (
    <textarea
      className="title-input grow"
      rows={1}
      aria-label="Notebook title"
      value={empty ?? title}
      maxLength={200}
      onChange={({ target: { value } }) => {
        setEmpty(value.trim() === '' ? value : null);
        if (value.trim() !== '') onChange(value.replace(/[\r\n]+/g, ' '));
      }}
      onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      onBlur={() => setEmpty(null)}
    />
  );
}

function SaveState({ view: { online, saving, savedAt, error, storageFull } }: { view: DraftState }) {
  if (error) return <span className="tag warn">not saved</span>;
  if (storageFull && !online)
    return <span className="tag warn">offline, not saved: keep this page open</span>;
  if (!online) {
    return (
      <span className="tag warn" role="status" title="Changes are saved when the server is reachable again.">
        {saving ? 'offline, stored in this browser' : 'offline'}
      </span>
    );
  }
  if (saving) return <span className="sm mut">Saving</span>;
  if (savedAt === null) return null;
  return (
    <span className="row sm mut tn">
      <CircleCheck size={14} className="ok" aria-hidden="true" />
      Saved {timeOfDay(savedAt)}
    </span>
  );
}

/** Shows save errors and the outcome of merge conflicts. */
export function SaveNotes({ editor: { draft, view } }: { editor: DraftHandle }) {
  return (
    <>
      {view.error != null && (
        <div className="save-note">
          <ErrorNote
            error={view.error}
            action={
              <>
                <span>
                  {view.saving
                    ? view.storageFull
                      ? 'Your changes exist only on this page. Keep it open.'
                      : 'Your changes are stored in this browser.'
                    : 'Your changes are not lost. They are saved to the notebook once this error is fixed.'}
                </span>
                <button type="button" className="btn small" onClick={draft.retry}>
                  Try again
                </button>
              </>
            }
          />
        </div>
      )}
      {view.notes.length > 0 && (
        <div className="save-note row" role="status">
          <ul className="grow note">
            {view.notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
          <button
            type="button"
            className="btn ghost small icon"
            aria-label="Close"
            onClick={draft.dismissNotes}
          >
            <X size={14} aria-hidden="true" />
          </button>
        </div>
      )}
    </>
  );
}
