import { useContext, useMemo } from 'react';
import { WeirError } from '../../api/client.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Plus } from '../../ui/icons.ts';
import { Sql } from '../../ui/Sql.tsx';
import { Warnings } from '../../ui/Warnings.tsx';
import { useOpenJob } from '../console/openJob.ts';
import { useSession } from '../session/session.ts';
import { BoundNotebook } from './boundNotebook.ts';
import { CellName, CellTools, CommentButton, RunButton } from './CellControls.tsx';
import { Clickable } from './CellEditor.tsx';
import type { CellProps } from './cellProps.ts';
import { undefinedParameters } from './dependencies.ts';
import { textOf } from './notebook.ts';
import { ResultActions } from './ResultActions.tsx';
import { ResultChart } from './ResultChart.tsx';
import { RunState } from './RunState.tsx';
import type { CellResult } from './results.ts';
import { StatementEditor } from './StatementEditor.tsx';
import { useOutcome } from './useOutcome.ts';

/** Links to the full result of a background run, which is retained for a week. */
function AllRows({ result: { status, rows } }: { result: CellResult }) {
  const open = useOpenJob();
  const own = useSession().data?.principal === status.principal;
  if (!own || !status.id.startsWith('job-') || status.stats.rowsReturned <= rows.length) return null;
  return (
    <p className="note mut">
      Showing the first {exact(rows.length)} rows.{' '}
      <button type="button" className="btn small" onClick={() => void open(status.id)}>
        All {exact(status.stats.rowsReturned)}
      </button>
    </p>
  );
}

const ROW_PIXELS = 26;
const ROWS_VISIBLE_MAX = 8;

/** Returns the height of a result table: its header, its first rows and its footer. */
const resultHeight = ({ rows }: CellResult) => (Math.min(rows.length, ROWS_VISIBLE_MAX) + 2) * ROW_PIXELS + 8;

/** Offers to define the parameters that a cell uses. */
function MissingParameters({ cell, actions }: CellProps) {
  const bound = useContext(BoundNotebook);
  const names = bound ? undefinedParameters(cell, bound) : [];
  if (names.length === 0) return null;
  return (
    <p className="note row missing-parameters">
      {names.map((name) => (
        <button
          key={name}
          type="button"
          className="btn small"
          onClick={() => actions.addParameter(cell.name, name)}
        >
          <Plus size={12} aria-hidden="true" />
          Add the parameter ${name}
        </button>
      ))}
    </p>
  );
}

export function QueryCell(props: CellProps) {
  const { slug, cell, editable, editing, actions } = props;
  const { query, error } = useOutcome(props, cell.name);
  const columns = query.data?.columns;
  const table = useMemo(() => {
    // The headers are the names that other cells must use, not labels derived from them.
    const measures = columns?.map(({ name }) => ({ column: name, title: name }));
    return {
      name: cell.name,
      title: `Result of ${cell.name}`,
      type: 'Table' as const,
      display: { measures },
    };
  }, [cell.name, columns]);
  const bound = useContext(BoundNotebook);
  return (
    <>
      <div className="card-head">
        <CellName {...props} />
        <span className="grow" />
        <RunState {...props} />
        <RunButton name={cell.name} busy={query.isFetching} actions={actions} />
        {query.data && bound && <ResultActions slug={slug} spec={bound} cell={cell} />}
        <CommentButton {...props} />
        <CellTools {...props} />
      </div>
      <Warnings warnings={query.data?.status.warnings} />
      <div>
        <div className="cell-code">
          {editing ? (
            <StatementEditor {...props} editing={editing} error={error instanceof WeirError ? error : null} />
          ) : (
            <Clickable on={editable} onPoint={(point) => actions.edit(cell.name, point)}>
              <Sql text={textOf(cell).trim() || '-- Write SQL here'} label={`SQL of ${cell.name}`} />
            </Clickable>
          )}
        </div>
        {query.data && (
          <div className="cell-result" style={{ height: resultHeight(query.data) }}>
            <ResultChart spec={table} result={query.data} notebook={bound} />
          </div>
        )}
      </div>
      {query.data && <AllRows result={query.data} />}
      {error && <ErrorNote error={error} />}
      {editable && <MissingParameters {...props} />}
    </>
  );
}
