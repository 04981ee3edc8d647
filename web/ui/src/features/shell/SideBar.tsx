import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link, useLocation } from 'wouter';
import { loadHome, signOut } from '../../api/index.ts';
import { LayoutDashboard, LogOut, NotebookPen, PanelLeft, Search, Settings2, Table } from '../../ui/icons.ts';
import { Logo } from '../../ui/Logo.tsx';
import { useSession } from '../session/session.ts';
import { objectPath, SECTIONS, sectionOf } from './sections.ts';
import { ThemeMenu } from './ThemeMenu.tsx';

interface SideBarProps {
  path: string;
  rail: boolean;
  onSearch: () => void;
  /** Collapses or expands the sidebar; undefined in the mobile drawer. */
  onToggle?: () => void;
}

const FAVORITE_ICONS: Record<string, typeof Table> = { dashboard: LayoutDashboard, notebook: NotebookPen };

const initials = (name: string) =>
  name
    .split(/[\s._-]+/)
    .slice(0, 2)
    .map((word) => word[0]?.toUpperCase() ?? '')
    .join('');

/** The main navigation: sections, favorites and the current user. */
export function SideBar({ path, rail, onSearch, onToggle }: SideBarProps) {
  const here = sectionOf(path);
  const session = useSession();
  // Load favorites after the session, so that the page's own requests go first.
  const home = useQuery({ queryKey: ['home'], queryFn: loadHome, enabled: !rail && session.isSuccess });
  const favorites = home.data?.favourites ?? [];
  return (
    <nav className="side" aria-label="Main">
      <div className="brand">
        <Logo />
        <span className="tx">Weir</span>
        <span className="tx tenant ell">{session.data?.tenant}</span>
      </div>
      <button
        type="button"
        className="jump"
        onClick={onSearch}
        aria-label={rail ? 'Search or jump to' : undefined}
        title="Search or jump to (Ctrl K)"
      >
        <Search size={14} aria-hidden="true" />
        <span className="tx grow">Search or jump to</span>
        <kbd className="tx">Ctrl K</kbd>
      </button>
      {SECTIONS.map((section) => (
        <Link
          key={section.path}
          href={section.path}
          className="place"
          aria-current={section === here ? 'page' : undefined}
          aria-label={rail ? section.title : undefined}
          title={`${section.title} (g ${section.letter})`}
        >
          <section.icon size={16} aria-hidden="true" />
          <span className="tx">{section.title}</span>
        </Link>
      ))}
      {session.data?.admin && (
        <Link
          href="/admin/users"
          className="place"
          aria-current={path.startsWith('/admin') ? 'page' : undefined}
          aria-label={rail ? 'Administration' : undefined}
          title="Administration"
        >
          <Settings2 size={16} aria-hidden="true" />
          <span className="tx">Administration</span>
        </Link>
      )}
      {favorites.length > 0 && !rail && (
        <>
          <h2 className="side-head">Favorites</h2>
          {favorites.map((item) => {
            const Icon = FAVORITE_ICONS[item.kind.toLowerCase()] ?? Table;
            return (
              <Link
                key={`${item.kind}/${item.slug}`}
                href={objectPath(item.kind, item.slug)}
                className="place favourite"
              >
                <Icon size={14} aria-hidden="true" />
                <span className="ell">{item.title}</span>
              </Link>
            );
          })}
        </>
      )}
      <div className="grow" />
      <UserMenu onToggle={onToggle} rail={rail} />
    </nav>
  );
}

function UserMenu({ onToggle, rail }: { onToggle?: (() => void) | undefined; rail: boolean }) {
  const session = useSession();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const name = session.data?.displayName ?? '';
  const leave = async () => {
    await signOut();
    client.clear();
    navigate('/login');
  };
  return (
    <div className="me">
      <Link href="/settings" className="account" title="Settings and tokens">
        <span className="avatar" aria-hidden="true">
          {initials(name)}
        </span>
        <span className="tx grow sm ell">{name}</span>
        <span className="sr">Settings</span>
      </Link>
      <ThemeMenu />
      <button
        type="button"
        className="btn ghost small icon"
        aria-label="Sign out"
        title="Sign out"
        onClick={leave}
      >
        <LogOut size={14} aria-hidden="true" />
      </button>
      {onToggle && (
        <button
          type="button"
          className="btn ghost small icon"
          aria-label={rail ? 'Expand the sidebar' : 'Collapse the sidebar'}
          title={`${rail ? 'Expand' : 'Collapse'} the sidebar ([)`}
          onClick={onToggle}
        >
          <PanelLeft size={14} aria-hidden="true" />
        </button>
      )}
    </div>
  );
}
