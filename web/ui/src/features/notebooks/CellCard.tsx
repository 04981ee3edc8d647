import { memo } from 'react';
import { CellComments } from './CellComments.tsx';
import { ChartCell } from './ChartCell.tsx';
import type { CellProps } from './cellProps.ts';
import { dropTarget } from './drag.ts';
import { cellTitle } from './notebook.ts';
import { QueryCell } from './QueryCell.tsx';
import { TextCell } from './TextCell.tsx';

/** One notebook cell: Markdown text, a query with its result, or a chart. */
export const CellCard = memo(function CellCard(props: CellProps) {
  const { cell, editable, actions } = props;
  const { name } = cell;
  const onKey = (event: React.KeyboardEvent) => {
    const own = event.target === event.currentTarget;
    const arrow = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (event.key === 'Enter' && event.shiftKey && own) actions.next(name);
    else if (event.key === 'Enter' && own)
      actions[event.ctrlKey || event.metaKey || !editable ? 'run' : 'edit'](name);
    else if (editable && own && event.altKey && arrow) actions.step(name, arrow);
    else return;
    event.preventDefault();
  };
  return (
    <article
      id={name}
      className={`cell ${cell.type === 'Text' ? 'text' : 'card'}`}
      aria-label={cellTitle(cell)}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the cell is moved, run and edited with the keyboard.
      tabIndex={0}
      onFocus={() => actions.select(name)}
      onKeyDown={onKey}
      {...(editable && dropTarget(name, actions.drop))}
    >
      {props.collaborators.length > 0 && (
        <p className="cell-people">
          {props.collaborators.map(({ name: collaboratorName, color }) => (
            <span key={collaboratorName} style={{ background: color }}>
              {collaboratorName}
            </span>
          ))}
        </p>
      )}
      {cell.type === 'Text' && <TextCell {...props} />}
      {cell.type === 'Query' && <QueryCell {...props} />}
      {cell.type === 'Chart' && <ChartCell {...props} />}
      {props.commenting && <CellComments slug={props.slug} cell={name} threads={props.threads} focused />}
    </article>
  );
});
