import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { addSavedQuery, putSavedQuery } from '../../api/index.ts';
import type { SavedQuery } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { Save } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { savedQueriesRequest } from '../editor/editorScope.ts';
import { type Parameter, usedParameters } from './parameters.ts';
import type { QueryTab } from './tabs.ts';

export const SAVED_KEY = savedQueriesRequest.queryKey;
export const useSavedQueries = () => useQuery(savedQueriesRequest);

/** Returns the saved queries whose name, owner or SQL contains a text. */
export const matchingQueries = (queries: SavedQuery[], text: string) =>
  queries.filter((query) =>
    `${query.title}\n${query.owner}\n${query.sql}`.toLowerCase().includes(text.trim().toLowerCase()),
  );

/** Returns the shareable URL of a saved query. */
export const savedQueryUrl = (id: string) => `${window.location.origin}/sql/saved/${id}`;

const inputsText = (inputs: Parameter[] = []) =>
  JSON.stringify(inputs.map(({ name, type, value }) => [name, type, value]));

interface SaveQueryProps {
  tab: QueryTab;
  onSaved: (saved: SavedQuery) => void;
}

/** Saves the text of a tab. Updates its saved query if it has one, and otherwise prompts for a name. */
export function SaveQuery({ tab, onSaved }: SaveQueryProps) {
  const client = useQueryClient();
  const saved = useSavedQueries().data?.find((query) => query.id === tab.savedQuery);
  const parameters = usedParameters(tab.sql, tab.parameters);
  const update = useMutation({
    mutationFn: (query: SavedQuery) =>
      putSavedQuery(query.id, { title: query.title, sql: tab.sql, parameters, shared: query.shared }),
    onSuccess: () => client.invalidateQueries({ queryKey: SAVED_KEY }),
  });
  const own = saved?.editable ? saved : undefined;
  const changed =
    own !== undefined && (own.sql !== tab.sql || inputsText(own.parameters) !== inputsText(parameters));
  useHotkeys([
    {
      keys: 'ctrl+s',
      description: 'Save the query',
      run: () => {
        if (own) changed && update.mutate(own);
        else document.querySelector<HTMLElement>('.save-query')?.click();
      },
      inInputs: true,
    },
  ]);
  return (
    <>
      {own && (
        <button
          type="button"
          className="btn"
          disabled={!changed || update.isPending}
          title={`Save “${own.title}” (Ctrl S)`}
          onClick={() => update.mutate(own)}
        >
          <Save size={14} aria-hidden="true" />
          {changed ? 'Save' : 'Saved'}
        </button>
      )}
      <Popover
        title="Save the query"
        width={300}
        buttonClass="btn save-query"
        button={
          own ? (
            'Save as…'
          ) : (
            <>
              <Save size={14} aria-hidden="true" />
              Save
            </>
          )
        }
      >
        {(close) => (
          <NameForm
            tab={tab}
            onSaved={(query) => {
              onSaved(query);
              close();
            }}
          />
        )}
      </Popover>
      {update.error && (
        <span className="tag bad ell" role="alert" title={update.error.message}>
          not saved: {update.error.message}
        </span>
      )}
    </>
  );
}

function NameForm({ tab, onSaved }: SaveQueryProps) {
  const client = useQueryClient();
  const [title, setTitle] = useState(tab.name);
  const save = useMutation({
    mutationFn: () =>
      addSavedQuery({
        title,
        sql: tab.sql,
        parameters: usedParameters(tab.sql, tab.parameters),
        shared: false,
      }),
    onSuccess: async (query) => {
      await client.invalidateQueries({ queryKey: SAVED_KEY });
      onSaved(query);
    },
  });
  return (
    <form
      className="save-form"
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <label>
        <span className="sm t2">Name</span>
        <input
          className="field"
          required
          maxLength={200}
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
      </label>
      <p className="sm mut">The query is private until you share it under Saved queries.</p>
      {save.error && <ErrorNote error={save.error} />}
      <button type="submit" className="btn primary" disabled={save.isPending || tab.sql.trim() === ''}>
        Save
      </button>
    </form>
  );
}
