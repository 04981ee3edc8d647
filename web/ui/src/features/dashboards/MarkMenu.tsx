import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { Dialog } from '../../ui/Dialog.tsx';
import type { Position } from '../charts/mark.ts';

export interface MarkMenuItem {
  label: string;
  icon: ReactNode;
  /** The reason why the action is unavailable. */
  unavailable?: string | undefined;
  hint?: string | undefined;
  run: () => void;
}

const MARGIN = 8;

interface FloatingPanelProps {
  label: string;
  position: Position;
  onClose: () => void;
  children: ReactNode;
}

/** A modal panel at a point of the viewport. Arrow keys move between its inputs and buttons. */
export function FloatingPanel({ label, position, onClose, children }: FloatingPanelProps) {
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = panel.current;
    if (!box) return;
    // The panel has no size until its dialog is open, and its content may load later.
    const observer = new ResizeObserver(() => {
      const place = (wanted: number, size: number, room: number) =>
        `${Math.max(MARGIN, Math.min(wanted, room - size - MARGIN))}px`;
      box.style.left = place(position.x, box.offsetWidth, window.innerWidth);
      box.style.top = place(position.y, box.offsetHeight, window.innerHeight);
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [position]);
  const move = (event: React.KeyboardEvent<HTMLElement>) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const all = [...event.currentTarget.querySelectorAll<HTMLElement>('input, button')];
    all[(all.indexOf(document.activeElement as HTMLElement) + step + all.length) % all.length]?.focus();
  };
  return (
    <Dialog label={label} className="floating" onClose={onClose}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the items. */}
      <div ref={panel} className="pop" onKeyDown={move}>
        {children}
      </div>
    </Dialog>
  );
}

interface MarkMenuProps {
  /** The description of the mark. */
  title: string;
  position: Position;
  items: MarkMenuItem[];
  onClose: () => void;
}

/** The actions on a mark. An unavailable action stays focusable and gives its reason. */
export function MarkMenu({ title, position, items, onClose }: MarkMenuProps) {
  return (
    <FloatingPanel label={`Actions on ${title}`} position={position} onClose={onClose}>
      <p className="mark-title sm t2">{title}</p>
      <div className="menu" role="menu" aria-label={title}>
        {items.map(({ label, icon, unavailable, hint, run }, i) => {
          // Consecutive items with one reason show it once.
          const repeated = unavailable !== undefined && unavailable === items[i + 1]?.unavailable;
          const note = unavailable ?? hint;
          return (
            <button
              key={i}
              type="button"
              role="menuitem"
              aria-disabled={unavailable !== undefined}
              onClick={unavailable ? undefined : run}
            >
              {icon}
              <span>
                {label}
                {note && <small className={repeated ? 'sr' : 'mut'}> {note}</small>}
              </span>
            </button>
          );
        })}
      </div>
    </FloatingPanel>
  );
}
