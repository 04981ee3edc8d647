import { useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useContext } from 'react';
import type { WeirError } from '../../api/client.ts';
import type { Catalog } from '../../api/types.ts';
import { Markdown } from '../../ui/Markdown.tsx';
import { Sql } from '../../ui/Sql.tsx';
import type { EditorScope } from '../editor/editorScope.ts';
import type { Point } from './CodeEditor.tsx';
import type { CellProps } from './cellProps.ts';
import { textOf } from './notebook.ts';
import { cancelCell } from './results.ts';
import { OpenDraft } from './useNotebookDraft.ts';

const CodeEditor = lazy(() => import('./CodeEditor.tsx').then((m) => ({ default: m.CodeEditor })));

/** Starts editing at the clicked position. Enter on the cell also starts editing. */
export function Clickable({
  on,
  onPoint,
  children,
}: {
  on: boolean;
  onPoint: (point: Point) => void;
  children: ReactNode;
}) {
  if (!on) return children;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the enclosing cell handles Enter.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the enclosing cell handles Enter.
    <div
      className="writable"
      onClick={(event) => {
        const hasSelection = window.getSelection()?.isCollapsed === false;
        if (!hasSelection && !(event.target as Element).closest('a'))
          onPoint({ x: event.clientX, y: event.clientY });
      }}
    >
      {children}
    </div>
  );
}

interface CellEditorProps extends CellProps {
  kind: 'Text' | 'Query';
  label: string;
  editing: { point: Point | null };
  error?: WeirError | null;
  catalog?: Catalog | undefined;
  scope?: EditorScope;
  onRun: (name: string) => void;
}

export function CellEditor({
  kind,
  slug,
  cell,
  editing,
  label,
  error,
  catalog,
  scope,
  actions,
  onRun,
}: CellEditorProps) {
  const client = useQueryClient();
  const { name } = cell;
  const text = useContext(OpenDraft)?.textOf(name);
  const shown =
    kind === 'Query' ? <Sql text={textOf(cell)} label={label} /> : <Markdown text={textOf(cell)} />;
  if (!text) return shown;
  return (
    <Suspense fallback={shown}>
      <CodeEditor
        kind={kind}
        label={`${label}. Press Esc to leave the editor.`}
        text={text}
        point={editing.point}
        catalog={catalog}
        scope={scope}
        error={error ?? null}
        onRun={() => onRun(name)}
        onNext={() => actions.next(name)}
        onLeave={() => actions.leave(name)}
        onCancel={() => void cancelCell(client, slug, name)}
      />
    </Suspense>
  );
}
