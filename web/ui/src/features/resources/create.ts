import { WeirError } from '../../api/client.ts';
import { listDashboards, loadDashboard } from '../../api/index.ts';
import { uniqueName } from './names.ts';

const ATTEMPTS_MAX = 20;
/** The Warehouse name in standalone mode. In a cluster, the name is read from an existing dashboard. */
const WAREHOUSE = 'local';

const isTaken = (error: unknown) => error instanceof WeirError && error.code === 'COMMIT_CONFLICT';

/** Creates a resource under `name`, with a numeric suffix if the name is taken. */
export async function createUnique<T>(
  name: string,
  taken: string[],
  store: (slug: string) => Promise<T>,
): Promise<T> {
  const tried = [...taken];
  for (let i = 0; ; i++) {
    const slug = uniqueName(name, tried);
    try {
      return await store(slug);
    } catch (error) {
      // On a conflict, another user took the name first: try the next suffix.
      if (!isTaken(error) || i >= ATTEMPTS_MAX) throw error;
      tried.push(slug);
    }
  }
}

/** Returns the name of the Warehouse for new dashboards. */
export async function warehouseName(): Promise<string> {
  const [first] = await listDashboards();
  return first ? (await loadDashboard(first.slug)).resource.spec.warehouseRef.name : WAREHOUSE;
}
