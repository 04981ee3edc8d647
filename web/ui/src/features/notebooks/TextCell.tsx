import { Markdown } from '../../ui/Markdown.tsx';
import { CellTools, CommentButton } from './CellControls.tsx';
import { CellEditor, Clickable } from './CellEditor.tsx';
import type { CellProps } from './cellProps.ts';
import { openThreads } from './comments.ts';
import { textOf } from './notebook.ts';

export function TextCell(props: CellProps) {
  const { cell, editable, editing, actions } = props;
  const text = textOf(cell);
  if (editing) {
    return (
      <CellEditor
        kind="Text"
        {...props}
        editing={editing}
        label={`Markdown of ${cell.name}`}
        onRun={actions.leave}
      />
    );
  }
  return (
    <>
      <div className={`cell-tools ${openThreads(props.threads).length > 0 ? 'shown' : ''}`}>
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      <Clickable on={editable} onPoint={(point) => actions.edit(cell.name, point)}>
        {text.trim() ? (
          <Markdown text={text} />
        ) : (
          <p className="mut">Empty cell. Click or press Enter to edit.</p>
        )}
      </Clickable>
    </>
  );
}
