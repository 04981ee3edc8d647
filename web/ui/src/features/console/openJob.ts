import { useLocation } from 'wouter';
import { loadQuery } from '../../api/index.ts';
import { useSession } from '../session/session.ts';
import { openRun } from './runs.ts';
import { addTab, loadTabs, saveTabs } from './tabs.ts';

/** Returns a function that opens the full result of a background statement in a new console tab. */
export function useOpenJob() {
  const [, navigate] = useLocation();
  const user = useSession().data?.principal ?? '';
  return async (id: string) => {
    const { sql } = await loadQuery(id);
    const tabs = addTab(loadTabs(user), sql);
    saveTabs(user, tabs);
    void openRun(tabs.last, sql, id);
    navigate(`/sql/${tabs.last}`);
  };
}
