import { useState } from 'react';
import { Dialog } from '../../ui/Dialog.tsx';
import { Markdown } from '../../ui/Markdown.tsx';

interface TextEditorProps {
  text: string;
  onDone: (text: string) => void;
  onCancel: () => void;
}

/** Edits the Markdown of a text card, with a live preview. */
export function TextEditor({ text: initial, onDone, onCancel }: TextEditorProps) {
  const [text, setText] = useState(initial);
  return (
    <Dialog label="Text" className="wide-dialog" onClose={onCancel}>
      <div className="card-head">
        <h2 className="grow">Text</h2>
      </div>
      <div className="text-editor">
        <textarea
          className="field"
          aria-label="Markdown text"
          placeholder={'# Heading\nPlain text, **bold** or a [link](https://example.com)'}
          maxLength={10_000}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <div className="text-card scroll">
          <Markdown text={text} />
        </div>
      </div>
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onCancel}>
          Cancel
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={text.trim() === ''}
          onClick={() => onDone(text)}
        >
          Done
        </button>
      </div>
    </Dialog>
  );
}
