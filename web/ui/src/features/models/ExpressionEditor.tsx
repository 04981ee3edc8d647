import type { CompletionContext } from '@codemirror/autocomplete';
import { Annotation, EditorState, Prec } from '@codemirror/state';
import { EditorView, placeholder } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import { createEditor } from '../editor/editorSetup.ts';

export interface ExpressionProps {
  value: string;
  /** The names that the expression may use, in SQL syntax. */
  names: string[];
  onChange: (text: string) => void;
}

/** Marks a change that came from the `value` prop. */
const external = Annotation.define<boolean>();
const ignore = () => {};

/** An editor for one SQL expression, which completes the names of a model. */
export function ExpressionEditor(props: ExpressionProps) {
  const box = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const latest = useRef(props);
  latest.current = props;

  useEffect(() => {
    if (!box.current) return;
    const autocomplete = (context: CompletionContext) => {
      const word = context.matchBefore(/[\w."]+/);
      const options = latest.current.names.map((label) => ({ label, boost: 99 }));
      return word || context.explicit ? { from: word?.from ?? context.pos, options } : null;
    };
    const editor = createEditor(
      box.current,
      latest.current.value,
      undefined,
      { change: ignore, run: ignore, cancel: ignore },
      [
        EditorView.lineWrapping,
        EditorView.editable.of(!box.current.closest('fieldset:disabled')),
        EditorState.languageData.of(() => [{ autocomplete }]),
        placeholder('Ctrl+Space lists the available names.'),
        Prec.highest(EditorView.contentAttributes.of({ 'aria-label': 'Expression' })),
        EditorView.updateListener.of(({ docChanged, transactions, state }) => {
          if (docChanged && !transactions.some((t) => t.annotation(external)))
            latest.current.onChange(state.doc.toString());
        }),
      ],
    );
    // In a form, Tab moves to the next field.
    editor.setTabFocusMode(true);
    view.current = editor;
    return () => editor.destroy();
  }, []);

  useEffect(() => {
    const editor = view.current;
    if (!editor || editor.state.doc.toString() === props.value) return;
    editor.dispatch({
      changes: { from: 0, to: editor.state.doc.length, insert: props.value },
      annotations: external.of(true),
    });
  }, [props.value]);

  return <div ref={box} className="expression" />;
}
