import { useContext, useEffect } from 'react';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { Play, RefreshCw } from '../../ui/icons.ts';
import { ActiveEditor } from './activeEditor.ts';
import { BoundNotebook, useBoundNotebook } from './boundNotebook.ts';
import { CellDialogs } from './CellDialogs.tsx';
import { CellList } from './CellList.tsx';
import type { Collaborator } from './collaborators.ts';
import { type DraftHandle, NotebookHeader, SaveNotes } from './NotebookHeader.tsx';
import { Outline } from './Outline.tsx';
import { newParameterName, Parameters } from './Parameters.tsx';
import { useStaleCells } from './results.ts';
import { SidePanel } from './SidePanel.tsx';
import { useCellActions } from './useCellActions.ts';
import { useCellHotkeys } from './useCellHotkeys.ts';
import { OpenDraft } from './useNotebookDraft.ts';
import { useRerun } from './useRerun.ts';

interface NotebookViewProps {
  notebook: NotebookResponse;
  spec: NotebookSpec;
  /** Null if the notebook is read-only. */
  editor: DraftHandle | null;
  collaborators: Collaborator[];
}

/** Lays out a notebook: its header, side panel, parameters and cells. */
export function NotebookView({ notebook, spec, editor, collaborators }: NotebookViewProps) {
  const { slug } = notebook;
  const [bound, setValue] = useBoundNotebook(spec);
  const controller = useCellActions(slug, spec, bound, editor);
  const { actions, selected, running, run, runConfirmed, openEditor } = controller;
  const { change, insertText, addQuery, addParameter } = controller;
  const rerun = useRerun(slug, bound);
  const stale = useStaleCells(slug, bound);
  const draft = useContext(OpenDraft);
  useEffect(() => draft?.setFocusedCell(selected), [draft, selected]);
  useCellHotkeys(spec, editor, controller);

  return (
    <BoundNotebook.Provider value={bound}>
      <NotebookHeader notebook={notebook} spec={spec} editor={editor} collaborators={collaborators}>
        {stale.size > 0 && (
          <button
            type="button"
            className="btn"
            disabled={running}
            title="Run the cells whose results are out of date, from top to bottom"
            onClick={() => runConfirmed(spec.cells.filter(({ name }) => stale.has(name)))}
          >
            <RefreshCw size={14} aria-hidden="true" />
            Run {stale.size} out-of-date
          </button>
        )}
        <button
          type="button"
          className="btn primary"
          disabled={running}
          title="Run every query from top to bottom"
          onClick={() => void run(spec.cells)}
        >
          <Play size={14} aria-hidden="true" />
          {running ? 'Running' : 'Run all'}
        </button>
      </NotebookHeader>
      {editor && <SaveNotes editor={editor} />}
      <ActiveEditor.Provider value={openEditor}>
        <div className="notebook">
          <SidePanel
            spec={spec}
            insert={editor && { name: insertText, query: addQuery }}
            outline={
              <Outline cells={spec.cells} selected={selected} stale={stale} onDrop={editor && actions.drop} />
            }
          />
          <div className="cells scroll">
            <Parameters
              bound={bound}
              onValue={(name, value) => {
                setValue(name, value);
                rerun.onChanged(name);
              }}
              note={rerun.note}
              edit={
                editor && {
                  parameters: spec.parameters ?? [],
                  change: (parameters) => change({ ...spec, parameters }),
                  add: () => addParameter(newParameterName(spec)),
                }
              }
            />
            <CellList
              notebook={notebook}
              spec={spec}
              editable={editor !== null}
              collaborators={collaborators}
              stale={stale}
              controller={controller}
            />
          </div>
        </div>
      </ActiveEditor.Provider>
      <CellDialogs slug={slug} bound={bound} editor={editor} controller={controller} />
    </BoundNotebook.Provider>
  );
}
