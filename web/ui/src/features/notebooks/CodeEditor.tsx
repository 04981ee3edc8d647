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
import { createEditor, look, setCatalog, showError } from '../console/editorSetup.ts';
import { ALL_LETTERS_MAX, LETTERS_MAX, lettersOf } from './notebook.ts';
import { OpenDraft } from './useDraft.ts';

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
  catalog?: Catalog | undefined;
  error?: WeirError | null;
  onRun: () => void;
  /** Runs the cell and focuses the next one. */
  onNext: () => void;
  onLeave: () => void;
  onCancel: () => void;
}

const proseEditor = (parent: HTMLElement, doc: string, more: Extension) =>
  new EditorView({
    parent,
    state: EditorState.create({
      doc,
      extensions: [
        more,
        drawSelection(),
        EditorView.lineWrapping,
        look,
        placeholder('Write Markdown. Press Esc to render it.'),
        keymap.of(defaultKeymap),
      ],
    }),
  });

/** Returns why a cell cannot grow to `next` characters; null if it can, or if it is not growing. */
function tooLong(next: number, now: number, spec: NotebookSpec | null): string | null {
  if (next <= now) return null;
  if (next > LETTERS_MAX)
    return `a cell is limited to ${exact(LETTERS_MAX)} characters, and this one would have ${exact(next)}.`;
  const all = (spec ? lettersOf(spec) : 0) + next - now;
  if (all <= ALL_LETTERS_MAX) return null;
  return `a notebook is limited to ${exact(ALL_LETTERS_MAX)} characters, and this one would have ${exact(all)}.`;
}

/** The collaborative editor of one cell. Its height follows its content. */
export function CodeEditor(props: CodeEditorProps) {
  const { kind, text, catalog, error } = props;
  const box = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const current = useRef(props);
  current.current = props;
  const [refused, setRefused] = useState<string | null>(null);
  const draft = useContext(OpenDraft);

  useEffect(() => {
    if (!box.current || !draft) return;
    const now = current.current;
    const always = (run: () => void) => () => {
      run();
      return true;
    };
    const more = [
      keymap.of([
        { key: 'Mod-Enter', run: always(() => current.current.onRun()) },
        { key: 'Shift-Enter', run: always(() => current.current.onNext()) },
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
      yCollab(text, draft.awareness, { undoManager: draft.undoing }),
      EditorState.changeFilter.of((change) => {
        // Always allow cursor moves, which leave the last error visible, and remote changes, which are
        // already applied.
        if (!change.docChanged || change.annotation(ySyncAnnotation)) return true;
        const reason = tooLong(change.newDoc.length, change.startState.doc.length, draft.read().spec);
        setRefused(reason);
        return reason === null;
      }),
      EditorView.theme({ '&': { height: 'auto' } }),
      EditorView.contentAttributes.of(() => ({ 'aria-label': current.current.label, tabindex: '0' })),
    ];
    const made =
      kind === 'Query'
        ? createEditor(
            box.current,
            text.toString(),
            now.catalog,
            { change: () => {}, run: () => {}, cancel: () => current.current.onCancel() },
            more,
          )
        : proseEditor(box.current, text.toString(), more);
    view.current = made;
    const at = (now.point && made.posAtCoords(now.point)) ?? made.state.doc.length;
    made.dispatch({ selection: { anchor: at } });
    made.focus();
    return () => {
      view.current = null;
      made.destroy();
    };
  }, [kind, text, draft]);

  useEffect(() => {
    if (view.current && kind === 'Query') setCatalog(view.current, catalog);
  }, [catalog, kind]);
  useEffect(() => {
    if (view.current && kind === 'Query') showError(view.current, error ?? null);
  }, [error, kind]);

  return (
    <>
      <div ref={box} className={`cell-editor ${kind === 'Text' ? 'prose' : ''}`} />
      {refused !== null && (
        <p className="note bad" role="alert">
          Change rejected: {refused} Load data into a table instead.
        </p>
      )}
    </>
  );
}
