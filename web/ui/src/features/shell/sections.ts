import {
  Activity,
  Cpu,
  Database,
  House,
  LayoutDashboard,
  List,
  Mail,
  NotebookPen,
  Terminal,
  Trash2,
  Waypoints,
} from '../../ui/icons.ts';

/** A section in the sidebar. In `workbench` sections the sidebar is collapsed by default. */
export interface Section {
  path: string;
  title: string;
  letter: string;
  icon: typeof House;
  workbench: boolean;
}

export const SECTIONS: Section[] = [
  { path: '/', title: 'Home', letter: 'h', icon: House, workbench: false },
  { path: '/d', title: 'Dashboards', letter: 'd', icon: LayoutDashboard, workbench: false },
  { path: '/n', title: 'Notebooks', letter: 'n', icon: NotebookPen, workbench: true },
  { path: '/lists', title: 'Lists', letter: 'l', icon: List, workbench: false },
  { path: '/reports', title: 'Reports', letter: 'r', icon: Mail, workbench: false },
  { path: '/sql', title: 'SQL console', letter: 's', icon: Terminal, workbench: true },
  { path: '/catalog', title: 'Catalog', letter: 'c', icon: Database, workbench: false },
  { path: '/models', title: 'Models', letter: 'o', icon: Waypoints, workbench: false },
  { path: '/compute', title: 'Compute', letter: 'm', icon: Cpu, workbench: false },
  { path: '/activity/queries', title: 'Activity', letter: 'a', icon: Activity, workbench: false },
  { path: '/trash', title: 'Trash', letter: 't', icon: Trash2, workbench: false },
];

/** Maps top-level paths to the section that they belong to, where the two differ. */
const SECTION_ALIASES: Record<string, string> = {
  new: 'd',
  explore: 'd',
  'new-model': 'models',
  connections: 'catalog',
  upload: 'catalog',
  usage: 'compute',
};

/** Returns the section that a path belongs to. */
export function sectionOf(path: string): Section | undefined {
  const first = (text: string) => SECTION_ALIASES[text.split('/')[1] ?? ''] ?? text.split('/')[1] ?? '';
  return SECTIONS.find((section) => first(section.path) === first(path));
}

/** Returns the path of an object that the API identifies by kind and slug. */
export function objectPath(kind: string, slug: string): string {
  const encoded = slug.split('/').map(encodeURIComponent).join('/');
  switch (kind.toLowerCase()) {
    case 'dashboard':
      return `/d/${encoded}`;
    case 'notebook':
      return `/n/${encoded}`;
    case 'report':
      return `/reports/${encoded}`;
    case 'model':
      return `/models/${encoded}`;
    case 'list':
      return `/lists/${encoded}`;
    case 'query':
      return `/sql/saved/${encoded}`;
    default:
      // Tables and columns: `namespace.table` or `namespace.table.column`.
      return `/catalog/${slug.replace('/', '.').split('.').slice(0, 2).map(encodeURIComponent).join('/')}`;
  }
}
