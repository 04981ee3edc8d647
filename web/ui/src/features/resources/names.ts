import type { Dashboard } from '../../api/types.ts';

const NAME_MAX = 63;

/** Derives a resource name from a title: `Late by hour` becomes `late-by-hour`. */
export function nameFrom(title: string, fallback: string): string {
  const plain = title.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const name = plain
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+/, '')
    .slice(0, NAME_MAX)
    .replace(/-+$/, '');
  return name || fallback;
}

/** Returns `name`, with the lowest free numeric suffix if it is taken. */
export function uniqueName(name: string, taken: string[]): string {
  if (!taken.includes(name)) return name;
  let i = 2;
  while (taken.includes(`${name.slice(0, NAME_MAX - 4)}-${i}`)) i++;
  return `${name.slice(0, NAME_MAX - 4)}-${i}`;
}

/** Builds resource metadata from a slug (`name` or `namespace~name`). */
export function metadataOf(slug: string, labels?: Record<string, string>): Dashboard['metadata'] {
  const [namespace, name] = slug.includes('~') ? slug.split('~') : ['default', slug];
  return { name: name ?? slug, namespace: namespace ?? 'default', ...(labels && { labels }) };
}
