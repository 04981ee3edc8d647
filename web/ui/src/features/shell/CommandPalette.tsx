import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useDeferredValue, useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { search } from '../../api/index.ts';
import type { ObjectName } from '../../api/library.ts';
import type { SearchHit, TextPart } from '../../api/types.ts';
import { loadUploadTargets } from '../../api/uploads.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import {
  ChartLine,
  ChevronRight,
  Hash,
  Keyboard,
  LayoutDashboard,
  NotebookPen,
  Search,
  Sun,
  Table,
  Terminal,
  Waypoints,
} from '../../ui/icons.ts';
import { chooseTheme, useTheme } from '../../ui/theme.ts';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { useSession } from '../session/session.ts';
import { ACTIONS, matchesCommand } from './actions.ts';
import { objectPath, SECTIONS } from './sections.ts';

interface Entry {
  id: string;
  title: string;
  /** The title with the search matches highlighted. */
  marked?: ReactNode;
  detail?: ReactNode;
  icon: typeof Table;
  keys?: string;
  words?: string;
  /** The object whose certified mark is shown. */
  object?: ObjectName;
  run: () => void;
}

const HIT_ICONS: Record<SearchHit['kind'], typeof Table> = {
  dashboard: LayoutDashboard,
  notebook: NotebookPen,
  table: Table,
  column: Hash,
  chart: ChartLine,
  cell: Terminal,
  person: Search,
  model: Waypoints,
  query: Terminal,
};
const SHOWN = 12;
/** The number of rows that content cannot take from matching commands. */
const COMMAND_ROWS = 3;
/** From this length of the search text, a command that starts with it precedes content. */
const LEADING_LENGTH_MIN = 4;

function useCommands(navigate: (path: string) => void, onKeys: () => void): Entry[] {
  const theme = useTheme();
  const admin = useSession().data?.admin;
  const targets = useQuery({
    queryKey: ['catalog', 'upload-targets'],
    queryFn: loadUploadTargets,
    enabled: !admin,
  }).data;
  const allowed = {
    admin,
    upload: admin || (targets && targets.namespaces.length + targets.tables.length > 0),
  };
  return [
    ...SECTIONS.map((section) => ({
      id: section.path,
      title: `Go to ${section.title}`,
      icon: section.icon,
      keys: `g ${section.letter}`,
      run: () => navigate(section.path),
    })),
    {
      id: 'theme',
      title: theme === 'dark' ? 'Use the light theme' : 'Use the dark theme',
      icon: Sun,
      run: () => chooseTheme(theme === 'dark' ? 'light' : 'dark'),
    },
    { id: 'keys', title: 'Keyboard shortcuts', icon: Keyboard, keys: '?', run: onKeys },
    ...ACTIONS.filter(({ needs }) => !needs || allowed[needs]).map(({ title, words, path }) => ({
      id: title,
      title,
      words,
      icon: ChevronRight,
      run: () => navigate(path),
    })),
  ];
}

const marked = (parts: TextPart[]) =>
  parts.map((part, i) => (part.found ? <mark key={i}>{part.text}</mark> : part.text));

/** Navigates to a search hit. A cell opens its notebook, and a chart opens its dashboard. */
function openHit({ kind, slug, part }: SearchHit, navigate: (path: string) => void) {
  if (kind !== 'cell') navigate(objectPath(kind === 'chart' ? 'dashboard' : kind, slug));
  else {
    navigate(`${objectPath('notebook', slug)}#${part}`);
    // Focus the cell explicitly, because the notebook may already be open.
    requestAnimationFrame(() => document.getElementById(part)?.focus());
  }
}

const hitEntry = (hit: SearchHit, navigate: (path: string) => void): Entry => ({
  id: `${hit.kind}/${hit.slug}/${hit.part}`,
  title: hit.title,
  marked: marked(hit.titleParts),
  detail: (
    <>
      {hit.detail}
      {hit.detail && hit.excerpt.length > 0 && ' · '}
      {marked(hit.excerpt)}
    </>
  ),
  icon: HIT_ICONS[hit.kind],
  ...(hit.kind !== 'chart' &&
    hit.kind !== 'cell' &&
    hit.kind !== 'person' && { object: { kind: hit.kind, slug: hit.slug } }),
  run: () => openHit(hit, navigate),
});

/** The command palette, which searches content, columns and commands. */
export function CommandPalette({ onClose, onKeys }: { onClose: () => void; onKeys: () => void }) {
  const [, navigate] = useLocation();
  const [text, setText] = useState('');
  const [at, setAt] = useState(0);
  const searchText = useDeferredValue(text.trim());
  const hits = useQuery({
    queryKey: ['search', searchText],
    queryFn: ({ signal }) => search(searchText, signal),
    enabled: searchText !== '',
    placeholderData: keepPreviousData,
  });
  const commands = useCommands(navigate, onKeys).filter((command) => matchesCommand(command, text.trim()));
  const typed = text.trim().toLowerCase();
  const leading = commands.filter(
    ({ title }) => typed.length >= LEADING_LENGTH_MIN && title.toLowerCase().startsWith(typed),
  );
  const found = searchText === '' ? [] : (hits.data ?? []).map((hit) => hitEntry(hit, navigate));
  /** Returns the user name of a user entry. Selecting one searches for that user's content. */
  const userOf = (entry: Entry) => /^person\/(.+)\/$/.exec(entry.id)?.[1];
  const entries = [
    ...leading,
    ...found.slice(0, SHOWN - Math.min(commands.length, COMMAND_ROWS)),
    ...commands.filter((command) => !leading.includes(command)),
  ].slice(0, SHOWN);

  // biome-ignore lint/correctness/useExhaustiveDependencies: reset the selection when the text changes.
  useEffect(() => setAt(0), [text]);

  const choose = (entry: Entry | undefined) => {
    if (!entry) return;
    const user = userOf(entry);
    if (user) {
      setText(`@${user} `);
      return;
    }
    onClose();
    entry.run();
  };
  const onKey = (event: React.KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      setAt(Math.min(Math.max(at + step, 0), entries.length - 1));
    } else if (event.key === 'Enter') {
      event.preventDefault();
      choose(entries[at]);
    }
  };

  return (
    <Dialog label="Command palette" className="palette" onClose={onClose}>
      <input
        role="combobox"
        aria-expanded="true"
        aria-controls="palette-list"
        aria-activedescendant={entries[at] ? `palette-${at}` : undefined}
        aria-label="Search dashboards, notebooks, tables, commands"
        placeholder="Search dashboards, notebooks, tables, commands"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={onKey}
      />
      <div id="palette-list" role="listbox" aria-label="Results">
        {entries.map((entry, i) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input keeps the focus and handles key events.
          <div
            key={entry.id}
            id={`palette-${i}`}
            role="option"
            tabIndex={-1}
            aria-selected={i === at}
            onClick={() => choose(entry)}
          >
            <entry.icon size={16} aria-hidden="true" />
            <span className="ell">{entry.marked ?? entry.title}</span>
            {entry.object && <CertifiedMark {...entry.object} />}
            <span className="grow mut sm ell">{entry.detail}</span>
            {entry.keys?.split(' ').map((key) => (
              <kbd key={key}>{key}</kbd>
            ))}
          </div>
        ))}
      </div>
      {entries.length === 0 && <p className="note mut">No results for “{text}”.</p>}
    </Dialog>
  );
}
