import { completionStatus } from '@codemirror/autocomplete';
import { defaultKeymap } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, keymap, placeholder } from '@codemirror/view';
import { useContext, useEffect, useRef, useState } from 'react';
import { yCollab, ySyncAnnotation, yUndoManagerKeymap } from 'y-codemirror.next';
import type { Text } from 'yjs';
import type { WeirError } from '../../api/client.ts';
import type { Catalog, NotebookSpec } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { dataCompletion } from '../editor/dataCompletion.ts';
import type { EditorScope } from '../editor/editorScope.ts';
import {
  createEditor,
  editorTheme,
  insertText,
  selectedText,
  setCatalog,
  showError,
} from '../editor/editorSetup.ts';
import { ActiveEditor } from './activeEditor.ts';
import { CELL_CHARACTERS_MAX, characterCount, NOTEBOOK_CHARACTERS_MAX } from './notebook.ts';
import { OpenDraft } from './useNotebookDraft.ts';

/** The screen position of the click that started editing. */
export interface Point {
  x: number;
  y: number;
}

interface CodeEditorProps {
  kind: 'Text' | 'Query';
  label: string;
  text: Text;
  point: Point | null;
  /** The names to complete: the tables, and the cells above. */
  catalog?: Catalog | undefined;
  /** The source of values, models and snippets; only for SQL. */
  scope?: EditorScope | undefined;
  error?: WeirError | null;
  onRun: () => void;
  /** Runs the cell and focuses the next one. */
  onNext: () => void;
  onLeave: () => void;
  onCancel: () => void;
}

const proseEditor = (parent: HTMLElement, doc: string, extensions: Extension) =>
  new EditorView({
    parent,
    state: EditorState.create({
      doc,
      extensions: [
        extensions,
        drawSelection(),
        EditorView.lineWrapping,
        editorTheme,
        placeholder('Write Markdown. Press Esc to render it.'),
        keymap.of(defaultKeymap),
      ],
    }),
  });

/** Returns why a cell cannot grow to `next` characters; null if it can, or if it is not growing. */
function lengthError(next: number, now: number, spec: NotebookSpec | null): string | null {
  if (next <= now) return null;
  if (next > CELL_CHARACTERS_MAX)
    return `a cell is limited to ${exact(CELL_CHARACTERS_MAX)} characters, and this one would have ${exact(next)}.`;
  const all = (spec ? characterCount(spec) : 0) + next - now;
  if (all <= NOTEBOOK_CHARACTERS_MAX) return null;
  return `a notebook is limited to ${exact(NOTEBOOK_CHARACTERS_MAX)} characters, and this one would have ${exact(all)}.`;
}

/** The collaborative editor of one cell. Its height follows its content. */
export function CodeEditor(props: CodeEditorProps) {
  const { kind, text, catalog, error } = props;
  const namespace = props.scope?.namespace;
  const active = useContext(ActiveEditor);
  const box = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const current = useRef(props);
  current.current = props;
  const [rejection, setRejection] = useState<string | null>(null);
  const draft = useContext(OpenDraft);

  useEffect(() => {
    if (!box.current || !draft) return;
    const now = current.current;
    const command = (run: () => void) => () => {
      run();
      return true;
    };
    const extensions = [
      keymap.of([
        { key: 'Mod-Enter', run: command(() => current.current.onRun()) },
        { key: 'Shift-Enter', run: command(() => current.current.onNext()) },
        {
          key: 'Escape',
          run: ({ state }) => {
            if (completionStatus(state) === 'active') return false;
            current.current.onLeave();
            return true;
          },
        },
      ]),
      // One undo history for the whole notebook, limited to this page's own changes.
      keymap.of(yUndoManagerKeymap),
      yCollab(text, draft.awareness, { undoManager: draft.undoManager }),
      EditorState.changeFilter.of((change) => {
        // Skip the length check for cursor moves, so that the last error stays visible, and for other users'
        // edits, which are already in the shared document.
        if (!change.docChanged || change.annotation(ySyncAnnotation)) return true;
        const reason = lengthError(change.newDoc.length, change.startState.doc.length, draft.read().spec);
        setRejection(reason);
        return reason === null;
      }),
      now.scope ? dataCompletion(() => current.current.scope ?? (now.scope as EditorScope)) : [],
      EditorView.theme({ '&': { height: 'auto' } }),
      EditorView.contentAttributes.of(() => ({ 'aria-label': current.current.label, tabindex: '0' })),
    ];
    const editor =
      kind === 'Query'
        ? createEditor(
            box.current,
            text.toString(),
            now.catalog,
            { change: () => {}, run: () => {}, cancel: () => current.current.onCancel() },
            extensions,
          )
        : proseEditor(box.current, text.toString(), extensions);
    view.current = editor;
    const handle = {
      insert: (sql: string) => insertText(editor, sql),
      selectedText: () => selectedText(editor),
    };
    if (kind === 'Query') active.current = handle;
    const at = (now.point && editor.posAtCoords(now.point)) ?? editor.state.doc.length;
    editor.dispatch({ selection: { anchor: at } });
    editor.focus();
    return () => {
      if (active.current === handle) active.current = null;
      view.current = null;
      editor.destroy();
    };
  }, [kind, text, draft, active]);

  useEffect(() => {
    if (view.current && kind === 'Query') setCatalog(view.current, catalog, namespace);
  }, [catalog, namespace, kind]);
  useEffect(() => {
    if (view.current && kind === 'Query') showError(view.current, error ?? null);
  }, [error, kind]);

  return (
    <>
      <div ref={box} className={`cell-editor ${kind === 'Text' ? 'prose' : ''}`} />
      {rejection !== null && (
        <p className="note bad" role="alert">
          Change rejected: {rejection} Load data into a table instead.
        </p>
      )}
    </>
  );
}
