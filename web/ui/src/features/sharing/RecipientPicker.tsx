import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useId, useState } from 'react';
import { searchDirectory } from '../../api/directory.ts';
import type { SharingGrant } from '../../api/sharing.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { keyOf } from './grants.ts';
import { RecipientName } from './RecipientList.tsx';

const OPTIONS_MAX = 6;

interface RecipientPickerProps {
  /** The users and roles that already have access, which are not offered. */
  listed: SharingGrant[];
  onAdd: (grant: SharingGrant) => void;
}

/** Searches users and roles, and adds the chosen one as a viewer. */
export function RecipientPicker({ listed, onAdd }: RecipientPickerProps) {
  const id = useId();
  const [text, setText] = useState<string | null>(null);
  const [at, setAt] = useState(0);
  const directory = useQuery({
    queryKey: ['share-directory', text?.trim()],
    queryFn: ({ signal }) => searchDirectory(text?.trim() ?? '', signal),
    enabled: text !== null,
    placeholderData: keepPreviousData,
  });
  const { users = [], roles = [] } = (text !== null && directory.data) || {};
  const found: { grant: SharingGrant; displayName?: string }[] = [
    ...users.map(({ name, displayName }) => ({ grant: { user: name, editor: false }, displayName })),
    ...roles.map(({ name }) => ({ grant: { role: name, editor: false } })),
  ].filter(({ grant }) => !listed.some((each) => keyOf(each) === keyOf(grant)));
  // An exact match comes first, so that it is never among the options that are cut.
  const isExact = ({ grant }: (typeof found)[number]) => Number((grant.user ?? grant.role) === text?.trim());
  const options = found.sort((a, b) => isExact(b) - isExact(a)).slice(0, OPTIONS_MAX);

  const search = (next: string | null) => {
    setText(next);
    setAt(0);
  };
  const add = (grant: SharingGrant) => {
    search(null);
    onAdd(grant);
  };
  const onKey = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const chosen = options[at];
    if (step && text === null) search('');
    else if (step) setAt(Math.max(0, Math.min(at + step, options.length - 1)));
    // The options may still be those of the previous text, and must not be chosen unseen.
    else if (event.key === 'Enter' && chosen && !directory.isPlaceholderData) add(chosen.grant);
    else if (event.key === 'Escape' && text !== null) search(null);
    else return;
    event.preventDefault();
  };

  return (
    <div className="recipient-picker">
      <input
        className="field tall"
        role="combobox"
        aria-label="Add people or roles"
        aria-expanded={options.length > 0}
        aria-controls={id}
        aria-activedescendant={options[at] && `${id}-${at}`}
        placeholder="Add people or roles"
        autoComplete="off"
        value={text ?? ''}
        onChange={(event) => search(event.target.value)}
        onClick={() => search(text ?? '')}
        onKeyDown={onKey}
      />
      <div id={id} role="listbox" aria-label="Matching people and roles" hidden={options.length === 0}>
        {options.map((option, i) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input keeps the focus and handles key events.
          <div
            key={keyOf(option.grant)}
            id={`${id}-${i}`}
            role="option"
            tabIndex={-1}
            aria-selected={i === at}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => add(option.grant)}
          >
            <RecipientName {...option} />
          </div>
        ))}
      </div>
      {found.length > OPTIONS_MAX && <p className="sm mut">Type a name to find more people and roles.</p>}
      {text !== null && directory.isSuccess && found.length === 0 && (
        <p className="sm mut">No other people or roles match.</p>
      )}
      {directory.error && <ErrorNote error={directory.error} />}
    </div>
  );
}
