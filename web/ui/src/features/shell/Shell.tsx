import { type ReactNode, useLayoutEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { Dialog } from '../../ui/Dialog.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { MenuIcon } from '../../ui/icons.ts';
import { CommandPalette } from './CommandPalette.tsx';
import { ShortcutsDialog } from './ShortcutsDialog.tsx';
import { SideBar } from './SideBar.tsx';
import { SECTIONS, sectionOf } from './sections.ts';
import './shell.css';

const railKey = (workbench: boolean) => `weir.rail.${workbench ? 'workbench' : 'reading'}`;

/**
 * Returns whether the sidebar is collapsed to icons, and a function that toggles it. The choice is stored
 * separately for workbench pages (SQL console, notebooks) and all other pages.
 */
function useRail(workbench: boolean): [boolean, () => void] {
  const [, rerender] = useState(0);
  const stored = localStorage.getItem(railKey(workbench));
  const rail = stored === null ? workbench : stored === 'on';
  const toggle = () => {
    localStorage.setItem(railKey(workbench), rail ? 'off' : 'on');
    rerender((n) => n + 1);
  };
  return [rail, toggle];
}

/** The layout around every page: sidebar, command palette and global shortcuts. */
export function Shell({ children }: { children: ReactNode }) {
  const [path, navigate] = useLocation();
  const [rail, toggleRail] = useRail(sectionOf(path)?.workbench ?? false);
  const [open, setOpen] = useState<'palette' | 'keys' | 'drawer' | null>(null);
  const close = () => setOpen(null);

  useHotkeys([
    { keys: 'mod+k', description: 'Search or jump to', run: () => setOpen('palette'), inInputs: true },
    { keys: '?', description: 'Show keyboard shortcuts', run: () => setOpen('keys') },
    { keys: '[', description: 'Collapse or expand the sidebar', run: toggleRail },
    ...SECTIONS.map((section) => ({
      keys: `g ${section.letter}`,
      description: `Go to ${section.title}`,
      run: () => navigate(section.path),
    })),
  ]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: close overlays when the page changes.
  useLayoutEffect(close, [path]);

  return (
    <div className={`shell${rail ? ' rail' : ''}`}>
      <a className="skip" href="#main">
        Skip to content
      </a>
      <div className="side-wide">
        <SideBar path={path} rail={rail} onSearch={() => setOpen('palette')} onToggle={toggleRail} />
      </div>
      <div className="top-small">
        <button
          type="button"
          className="btn ghost icon"
          aria-label="Open menu"
          onClick={() => setOpen('drawer')}
        >
          <MenuIcon size={16} aria-hidden="true" />
        </button>
        <b>Weir</b>
      </div>
      <main id="main" tabIndex={-1}>
        {children}
      </main>
      {open === 'palette' && <CommandPalette onClose={close} onKeys={() => setOpen('keys')} />}
      {open === 'keys' && <ShortcutsDialog onClose={close} />}
      {open === 'drawer' && (
        <Dialog label="Menu" className="drawer" onClose={close}>
          <SideBar path={path} rail={false} onSearch={() => setOpen('palette')} />
        </Dialog>
      )}
    </div>
  );
}
