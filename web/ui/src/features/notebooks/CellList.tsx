import { Fragment } from 'react';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { AddCell } from './AddCell.tsx';
import { CellCard } from './CellCard.tsx';
import { CellComments } from './CellComments.tsx';
import { useLinkedCell } from './cellFocus.ts';
import type { Collaborator } from './collaborators.ts';
import { openThreads, useComments } from './comments.ts';
import { hasResult } from './notebook.ts';
import { newParameterName } from './Parameters.tsx';
import { useStoredResults } from './results.ts';
import type { CellController } from './useCellActions.ts';

const NO_COLLABORATORS: Collaborator[] = [];

/** Returns the collaborators at a cell. The empty list is shared, so that memoized cells do not re-render. */
function collaboratorsAt(collaborators: Collaborator[], cell: string): Collaborator[] {
  const here = collaborators.filter((collaborator) => collaborator.cell === cell);
  return here.length > 0 ? here : NO_COLLABORATORS;
}

interface CellListProps {
  notebook: NotebookResponse;
  spec: NotebookSpec;
  editable: boolean;
  collaborators: Collaborator[];
  stale: ReadonlyMap<string, string>;
  controller: CellController;
}

/** The cells of a notebook, followed by the open comments on removed cells. */
export function CellList({ notebook, spec, editable, collaborators, stale, controller }: CellListProps) {
  const { slug, resource } = notebook;
  const { actions, keyOf, indexOf, selected, editing, commenting, background } = controller;
  const { full, queriesAbove, add, addParameter } = controller;
  const failures = useStoredResults(slug, resource.status?.lastRunTime, spec.cells);
  const comments = useComments(slug);
  useLinkedCell(comments.of, controller.setCommenting);
  return (
    <>
      {spec.cells.map((cell, i) => (
        <Fragment key={keyOf(cell.name)}>
          <CellCard
            slug={slug}
            cell={cell}
            editable={editable}
            editing={editing?.key === keyOf(cell.name) ? editing : null}
            failure={failures[cell.name]}
            stale={stale.get(cell.chart && !hasResult(cell) ? cell.chart.query : cell.name)}
            run={background.runs[cell.name]}
            submitError={background.refused[cell.name]}
            collaborators={collaboratorsAt(collaborators, cell.name)}
            threads={comments.of(cell.name)}
            commenting={commenting === cell.name}
            actions={actions}
          />
          {editable && (cell.name === selected || i === spec.cells.length - 1) && (
            <AddCell
              full={full}
              last={i === spec.cells.length - 1}
              canChart={queriesAbove(i + 1).length > 0}
              onAdd={(type) => add(type, i + 1)}
              onParameter={() => addParameter(newParameterName(spec))}
            />
          )}
        </Fragment>
      ))}
      {[...comments.threads]
        .filter(([name, threads]) => indexOf(name) < 0 && openThreads(threads).length > 0)
        .map(([name, threads]) => (
          <section key={name} className="cell card">
            <div className="card-head">
              <h2>Comments on {name}, which was removed</h2>
            </div>
            <CellComments slug={slug} cell={name} threads={threads} />
          </section>
        ))}
    </>
  );
}
