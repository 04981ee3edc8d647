import type { Awareness } from 'y-protocols/awareness';

/** Another user who has the notebook open. */
export interface Collaborator {
  name: string;
  color: string;
  /** The cell that has the user's focus. */
  cell: string | null;
}

/**
 * The colors that identify collaborators. Each has enough contrast for text in the page's background color,
 * in both themes.
 */
const COLORS = ['--cat-1', '--code-fn', '--ok', '--warn', '--cat-8'];

/** Returns a user's presence colors, which are derived from the name and so equal on every page. */
export function presenceStyle(name: string) {
  let sum = 0;
  for (const character of name) sum = (sum * 31 + (character.codePointAt(0) ?? 0)) % 9973;
  const color = `var(${COLORS[sum % COLORS.length]})`;
  return { name, color, colorLight: `color-mix(in srgb, ${color} 25%, transparent)` };
}

/** Returns the other users, sorted by name. A user with several open pages appears once. */
export function collaboratorsIn(awareness: Awareness): Collaborator[] {
  const collaborators = new Map<string, Collaborator>();
  for (const [client, state] of awareness.getStates()) {
    const { user, cell } = state as { user?: ReturnType<typeof presenceStyle>; cell?: string };
    if (client === awareness.clientID || !user) continue;
    const before = collaborators.get(user.name);
    collaborators.set(user.name, { name: user.name, color: user.color, cell: cell ?? before?.cell ?? null });
  }
  return [...collaborators.values()].sort((a, b) => a.name.localeCompare(b.name));
}

/** Returns up to two initials of a name. */
export const initialsOf = (name: string) =>
  name
    .split(/[\s._@-]+/)
    .filter(Boolean)
    .slice(0, 2)
    .map((word) => [...word][0]?.toUpperCase())
    .join('');
