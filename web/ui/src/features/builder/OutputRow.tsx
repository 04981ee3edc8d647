import { type ReactNode, useState } from 'react';
import { Settings2 } from '../../ui/icons.ts';
import { RemoveButton } from '../structured-query/controls.tsx';

interface OutputRowProps {
  noun: string;
  /** The active options in a few words, shown while the options are closed. */
  summary: string | undefined;
  options: ReactNode;
  onRemove: (() => void) | undefined;
  children: ReactNode;
}

/** The controls of one dimension or measure, with further options on request. */
export function OutputRow({ noun, summary, options, onRemove, children }: OutputRowProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <div className="control-row">
        {children}
        <button
          type="button"
          className="btn ghost small icon"
          aria-label={`Options of ${noun}`}
          aria-expanded={open}
          title="Options"
          onClick={() => setOpen(!open)}
        >
          <Settings2 size={14} aria-hidden="true" />
        </button>
        {onRemove && <RemoveButton noun={noun} onClick={onRemove} />}
      </div>
      {open ? (
        <div className="inset">{options}</div>
      ) : (
        summary && <p className="sm t2 output-summary">{summary}</p>
      )}
    </>
  );
}
