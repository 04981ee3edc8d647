import { useLocation } from 'wouter';
import { Tabs } from '../../ui/Tabs.tsx';

/** ID of the tab panel on both activity pages. */
export const ACTIVITY_PANEL = 'activity-panel';

const TABS = [
  { name: 'queries' as const, title: 'Queries' },
  { name: 'jobs' as const, title: 'Jobs' },
];

/** Switches between interactive queries and background jobs. */
export function ActivityTabs({ selected }: { selected: 'queries' | 'jobs' }) {
  const [, navigate] = useLocation();
  return (
    <Tabs
      label="Activity"
      tabs={TABS}
      selected={selected}
      panel={ACTIVITY_PANEL}
      onSelect={(name) => navigate(`/activity/${name}`)}
    />
  );
}
