import { useState } from 'react';
import { ChevronDown, ChevronRight } from '../../ui/icons.ts';
import { OptionFields, type OptionFieldsProps } from './OptionFields.tsx';
import type { FileOption } from './options.ts';

interface OptionSectionsProps extends Omit<OptionFieldsProps, 'fields'> {
  /** The options for invalid and conflicting rows. */
  loading: FileOption[];
  /** The options of the file's format. */
  reading: FileOption[];
  /** Further options to show, which a message elsewhere on the page refers to. */
  relevant?: string[];
}

/** Shows the common options, those that are set or that a message refers to, and the rest on request. */
export function OptionSections({ loading, reading, relevant = [], ...state }: OptionSectionsProps) {
  const [expanded, setExpanded] = useState(false);
  // An option stays once it has been shown, so that it does not vanish while it has the focus.
  const [revealed, setRevealed] = useState<string[]>([]);
  const mentioned = [...state.notes, ...state.failures].flatMap(({ option }) => option ?? []);
  const added = [...Object.keys(state.explicit), ...mentioned, ...relevant].filter(
    (name) => !revealed.includes(name),
  );
  if (added.length > 0) setRevealed([...revealed, ...added]);

  const isShown = ({ name, common }: FileOption) => expanded || common || revealed.includes(name);
  const Chevron = expanded ? ChevronDown : ChevronRight;
  return (
    <>
      {loading.some(isShown) && <OptionFields fields={loading.filter(isShown)} {...state} />}
      {reading.some(isShown) && (
        <>
          <h2>File format</h2>
          <OptionFields fields={reading.filter(isShown)} {...state} />
        </>
      )}
      <button
        type="button"
        className="btn ghost small more-options"
        aria-expanded={expanded}
        onClick={() => setExpanded(!expanded)}
      >
        <Chevron size={14} aria-hidden="true" />
        More options
      </button>
    </>
  );
}
