import type { EditorView } from '@codemirror/view';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { Catalog, ErrorDetail } from '../../api/types.ts';
import { dataCompletion } from './dataCompletion.ts';
import { createEditor, type EditorCallbacks, insertText, setCatalog, showError } from './editorSetup.ts';
import './editor.css';

export interface EditorHandle {
  insert: (text: string) => void;
  replace: (text: string) => void;
  focus: () => void;
}

interface EditorProps extends EditorCallbacks {
  /** The initial text. Later changes to this prop are ignored. */
  initial: string;
  catalog: Catalog | undefined;
  /** The namespace and cluster in which the statement will run, for completion. */
  namespace?: string | undefined;
  cluster?: string | null | undefined;
  /** An error to underline at its position. */
  error: ErrorDetail | null;
  handle: React.RefObject<EditorHandle | null>;
}

/** The SQL editor. To show the text of another console tab, remount it with a different React `key`. */
export function Editor(props: EditorProps) {
  const { initial, catalog, namespace = 'default', cluster = null, error, handle, ...calls } = props;
  const box = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const current = useRef(calls);
  current.current = calls;
  const latest = { client: useQueryClient(), catalog, namespace, cluster };
  const scope = useRef(latest);
  scope.current = latest;

  // biome-ignore lint/correctness/useExhaustiveDependencies: created once; the effects below apply updates.
  useEffect(() => {
    if (!box.current) return;
    const callbacks: EditorCallbacks = {
      change: (text) => current.current.change(text),
      select: (text) => current.current.select?.(text),
      run: () => current.current.run(),
      cancel: () => current.current.cancel(),
    };
    const completion = dataCompletion(() => scope.current);
    const editor = createEditor(box.current, initial, catalog, callbacks, completion);
    view.current = editor;
    handle.current = {
      insert: (text) => insertText(editor, text),
      replace: (text) => editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: text } }),
      focus: () => editor.focus(),
    };
    // The editor's code can arrive after the user has begun to type elsewhere.
    if (!document.activeElement?.closest('input, textarea, .pop')) editor.focus();
    return () => {
      handle.current = null;
      editor.destroy();
    };
  }, []);

  useEffect(() => {
    if (view.current) setCatalog(view.current, catalog, namespace);
  }, [catalog, namespace]);
  useEffect(() => {
    if (view.current) showError(view.current, error);
  }, [error]);

  return <div ref={box} className="editor" />;
}
