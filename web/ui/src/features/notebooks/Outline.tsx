import type { NotebookCell } from '../../api/types.ts';
import { ChartLine, Clock, FileText, Terminal } from '../../ui/icons.ts';
import type { CellActions } from './cellProps.ts';
import { dragHandle, dropTarget } from './drag.ts';
import { cellTitle } from './notebook.ts';

const ICONS = { Text: FileText, Query: Terminal, Chart: ChartLine };

interface OutlineProps {
  cells: NotebookCell[];
  selected: string | null;
  stale: ReadonlyMap<string, string>;
  /** Null if the cells cannot be moved. */
  onDrop: CellActions['drop'] | null;
}

/** Links to the cells of a notebook. Dragging a link moves its cell. */
export function Outline({ cells, selected, stale, onDrop }: OutlineProps) {
  return (
    <nav className="outline scroll" aria-label="Cells">
      {cells.map((cell) => {
        const Icon = ICONS[cell.type];
        return (
          <a
            key={cell.name}
            href={`#${cell.name}`}
            aria-current={cell.name === selected || undefined}
            {...(onDrop && {
              ...dragHandle(cell.name),
              ...dropTarget(cell.name, onDrop),
            })}
          >
            <Icon size={14} aria-hidden="true" />
            <span className="ell">{cellTitle(cell)}</span>
            {stale.has(cell.name) && (
              <Clock size={12} className="warn stale-mark" role="img" aria-label="out of date" />
            )}
          </a>
        );
      })}
    </nav>
  );
}
