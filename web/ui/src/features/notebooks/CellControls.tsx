import { useState } from 'react';
import {
  ArrowDown,
  ArrowUp,
  Clock,
  Copy,
  Ellipsis,
  GripVertical,
  MessageSquare,
  Pencil,
  Play,
  RefreshCw,
  Save,
  Trash2,
} from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import type { CellActions, CellProps } from './cellProps.ts';
import { openThreads } from './comments.ts';
import { dragHandle } from './drag.ts';
import { hasResult } from './notebook.ts';

/** Toggles the comments and shows the number of open threads. */
export function CommentButton({ cell, threads, commenting, actions }: CellProps) {
  const open = openThreads(threads).length;
  const label = open > 0 ? `${open} comments on ${cell.name}` : `Comment on ${cell.name}`;
  return (
    <button
      type="button"
      className="btn ghost small"
      aria-label={label}
      aria-expanded={commenting}
      title={`${label} (c)`}
      onClick={() => actions.comment(cell.name)}
    >
      <MessageSquare size={14} aria-hidden="true" />
      {open > 0 && open}
    </button>
  );
}

/** The menu of a cell, and its drag handle. Viewers get only the actions that do not edit. */
export function CellTools({ cell, editable, actions }: CellProps) {
  const { name } = cell;
  const isQuery = cell.type === 'Query';
  const item = (
    shown: boolean,
    label: string,
    Icon: typeof Play,
    run: (name: string) => void,
    keys?: string,
  ) =>
    shown
      ? [{ label, icon: <Icon size={14} aria-hidden="true" />, run: () => run(name), ...(keys && { keys }) }]
      : [];
  const items = [
    ...item(editable, 'Edit', Pencil, actions.edit, 'Enter'),
    ...item(isQuery, 'Run with dependents', RefreshCw, actions.runWithDependents),
    ...item(isQuery, 'Run from here', Play, actions.runFromHere),
    ...item(
      editable && (isQuery || hasResult(cell)),
      'Run in the background',
      Clock,
      actions.runInBackground,
    ),
    ...item(isQuery, 'Save as a snippet', Save, actions.saveSnippet),
    ...item(editable, 'Move up', ArrowUp, () => actions.step(name, -1), 'Alt ↑'),
    ...item(editable, 'Move down', ArrowDown, () => actions.step(name, 1), 'Alt ↓'),
    ...item(editable, 'Duplicate', Copy, actions.duplicate),
    ...item(editable, 'Remove', Trash2, actions.remove, 'd d'),
  ];
  if (items.length === 0) return null;
  return (
    <>
      <Menu
        label={`Menu of ${name}`}
        button={<Ellipsis size={14} aria-hidden="true" />}
        buttonClass="btn ghost small icon"
        items={items}
      />
      {editable && (
        <span className="grip" title="Drag to move (Alt+arrow keys)" {...dragHandle(name)}>
          <GripVertical size={14} aria-hidden="true" />
        </span>
      )}
    </>
  );
}

/** The editable name of a cell, by which other cells reference it. */
export function CellName({ cell, editable, actions }: CellProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const commit = () => {
    if (typed !== null) actions.rename(cell.name, typed);
    setTyped(null);
  };
  if (!editable) return <h2 className="mono">{cell.name}</h2>;
  return (
    <>
      <h2 className="sr">{cell.name}</h2>
      <input
        className="title-input mono"
        aria-label={`Name of ${cell.name}`}
        title={`Other cells reference this cell as ${cell.name.replaceAll('-', '_')}`}
        value={typed ?? cell.name}
        onChange={(event) => setTyped(event.target.value)}
        maxLength={63}
        size={Math.max(8, cell.name.length)}
        onBlur={commit}
        onKeyDown={(event) => {
          // Keep the focus in the input; elsewhere, further keystrokes would trigger shortcuts.
          if (event.key === 'Enter') commit();
          else if (event.key === 'Escape') setTyped(null);
        }}
      />
    </>
  );
}

export function RunButton({ name, busy, actions }: { name: string; busy: boolean; actions: CellActions }) {
  return (
    <button
      type="button"
      className="btn small"
      title="Run (Ctrl Enter), run and go to the next cell (Shift Enter)"
      disabled={busy}
      onClick={() => actions.run(name)}
    >
      <Play size={12} aria-hidden="true" />
      {busy ? 'Running' : 'Run'}
      <span className="sr"> {name}</span>
    </button>
  );
}
