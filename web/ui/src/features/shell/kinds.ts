import type { ContentKind } from '../../api/types.ts';
import { Hash, LayoutDashboard, Mail, NotebookPen, Table, Terminal, Waypoints } from '../../ui/icons.ts';

/** The label and icon of each kind of object, for lists that mix kinds. */
export const KINDS: Record<ContentKind, { label: string; icon: typeof Table }> = {
  dashboard: { label: 'Dashboard', icon: LayoutDashboard },
  notebook: { label: 'Notebook', icon: NotebookPen },
  report: { label: 'Report', icon: Mail },
  model: { label: 'Model', icon: Waypoints },
  query: { label: 'Saved query', icon: Terminal },
  table: { label: 'Table', icon: Table },
  column: { label: 'Column', icon: Hash },
};
