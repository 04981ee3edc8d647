import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useLayoutEffect, useRef, useState } from 'react';
import { searchDirectory } from '../../api/directory.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Mail, Users } from '../../ui/icons.ts';
import type { MailList } from './spec.ts';

const ADDRESS = /^[^\s@,;<>"]+@[^\s@,;<>"]+$/;
const SUGGESTIONS_MAX = 6;

interface RecipientSearchProps {
  /** The users who are recipients already. */
  users: string[];
  /** Whether the report has no recipient yet. */
  required: boolean;
  onAdd: (list: MailList, value: string) => void;
}

/** Adds a Weir user by name, or an email address. Enter adds the first suggestion. */
export function RecipientSearch({ users, required, onAdd }: RecipientSearchProps) {
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState('');
  const text = typed.trim();
  const found = useQuery({
    queryKey: ['recipient-search', text],
    queryFn: ({ signal }) => searchDirectory(text, signal),
    enabled: text !== '',
    placeholderData: keepPreviousData,
  });
  const people = (text ? (found.data?.users ?? []) : [])
    .filter(({ name }) => !users.includes(name))
    .toSorted((a, b) => Number(b.name === text) - Number(a.name === text))
    .slice(0, SUGGESTIONS_MAX);
  const address = ADDRESS.test(text) && people[0]?.name !== text ? text : null;
  const settled = !found.isFetching;

  // Text that was typed but not added must not be lost when the form is saved.
  useLayoutEffect(() => {
    const missing = required ? 'Add at least one recipient.' : '';
    input.current?.setCustomValidity(text ? 'Add this recipient with Enter, or clear the field.' : missing);
  }, [text, required]);

  const add = (list: MailList, value: string) => {
    onAdd(list, value);
    setTyped('');
    input.current?.focus();
  };
  const addFirst = () => {
    if (address) add('to', address);
    else if (people[0] && settled) add('users', people[0].name);
  };
  return (
    <>
      <input
        ref={input}
        className="field"
        aria-label="Add a user or an email address"
        placeholder="Add a user by name, or an email address"
        autoComplete="off"
        maxLength={255}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          addFirst();
        }}
      />
      {text && (
        <fieldset className="field-row report-filters" aria-label="Suggestions">
          {address && (
            <button type="button" className="btn small" onClick={() => add('to', address)}>
              <Mail size={12} aria-hidden="true" />
              Add the address {address}
            </button>
          )}
          {people.map(({ name, displayName }) => (
            <button key={name} type="button" className="btn small" onClick={() => add('users', name)}>
              <Users size={12} aria-hidden="true" />
              Add {displayName && displayName !== name ? `${displayName} (${name})` : name}
            </button>
          ))}
          {!address && people.length === 0 && settled && (
            <span className="sm mut" role="status">
              No other user matches. Enter a complete email address instead.
            </span>
          )}
        </fieldset>
      )}
      {found.error && <ErrorNote error={found.error} />}
    </>
  );
}
