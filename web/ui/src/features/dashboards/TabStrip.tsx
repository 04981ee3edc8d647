import { useSearchParams } from 'wouter';
import type { DashboardSpec } from '../../api/types.ts';
import { Tabs } from '../../ui/Tabs.tsx';
import { tabOf } from '../dashboard-model/layout.ts';

/** Returns the tab in the URL, or else the first tab. */
export function useTab(spec: DashboardSpec): string {
  const [search] = useSearchParams();
  const named = search.get('tab');
  return (spec.tabs ?? []).find((tab) => tab.name === named)?.name ?? tabOf(spec, undefined);
}

/** Renders the tabs of a dashboard, if it has any. */
export function TabStrip({ spec, selected }: { spec: DashboardSpec; selected: string }) {
  const [, setSearch] = useSearchParams();
  const tabs = spec.tabs ?? [];
  if (tabs.length === 0) return null;
  return (
    <div className="tab-strip">
      <Tabs
        label="Dashboard tabs"
        panel="dashboard-tab"
        selected={selected}
        tabs={tabs.map((tab) => ({ name: tab.name, title: tab.title || tab.name }))}
        onSelect={(name) =>
          setSearch((old) => {
            const next = new URLSearchParams(old);
            next.set('tab', name);
            return next;
          })
        }
      />
    </div>
  );
}
