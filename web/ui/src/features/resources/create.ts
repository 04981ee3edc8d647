import { WeirError } from '../../api/client.ts';
import { listDashboards, listDashboardVersions, loadDashboardVersion } from '../../api/index.ts';
import { type SharingFields, withSharingOf } from '../sharing/visibility.ts';
import { uniqueName } from './names.ts';

const ATTEMPTS_MAX = 20;
/** After this many conflicts the suffix is random, because many users may have a private “untitled”. */
const NUMBERED_ATTEMPTS = 3;
const STEM_MAX = 54;
/** The Warehouse name in standalone mode. In a cluster, the name is read from an existing dashboard. */
const WAREHOUSE = 'local';

const isTaken = (error: unknown) => error instanceof WeirError && error.code === 'COMMIT_CONFLICT';

/** In a team's namespace, the server accepts a user's new object only with 8 hexadecimal digits as suffix. */
const randomName = (name: string) =>
  `${name.slice(0, STEM_MAX)}-${Math.random().toString(16).slice(2, 10).padEnd(8, '0')}`;

/** Creates a resource under `name`, with a numeric suffix if the name is taken. */
export async function createUnique<T>(
  name: string,
  taken: string[],
  store: (slug: string) => Promise<T>,
): Promise<T> {
  const tried = [...taken];
  for (let i = 0; ; i++) {
    const slug = i < NUMBERED_ATTEMPTS ? uniqueName(name, tried) : randomName(name);
    try {
      return await store(slug);
    } catch (error) {
      // On a conflict, the name belongs to an object that is new or hidden from this user: try the next suffix.
      if (!isTaken(error) || i >= ATTEMPTS_MAX) throw error;
      tried.push(slug);
    }
  }
}

/** Creates a private resource under a free name. A copy or import does not inherit the original's sharing. */
export function createPrivate<Spec extends SharingFields, T>(
  spec: Spec,
  name: string,
  taken: string[],
  store: (slug: string, spec: Spec) => Promise<T>,
): Promise<T> {
  return createUnique(name, taken, (slug) => store(slug, withSharingOf(spec, { visibility: 'Private' })));
}

/** Returns the name of the Warehouse for new dashboards. */
export async function warehouseName(): Promise<string> {
  const [first] = await listDashboards();
  if (!first) return WAREHOUSE;
  // Read a version, because loading the dashboard would put it into the user's recent items.
  const [latest] = await listDashboardVersions(first.slug);
  return latest ? (await loadDashboardVersion(first.slug, latest.version)).spec.warehouseRef.name : WAREHOUSE;
}
