import type { ReactNode } from 'react';
import { Popover } from './Popover.tsx';

export interface MenuItem {
  label: string;
  icon?: ReactNode;
  keys?: string;
  /** The reason why the action is unavailable. The item stays focusable and shows it. */
  unavailable?: string | undefined;
  run: () => void;
}

interface MenuProps {
  label: string;
  button: ReactNode;
  buttonClass: string;
  items: MenuItem[];
}

function move(event: React.KeyboardEvent<HTMLElement>) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const all = [...event.currentTarget.querySelectorAll<HTMLElement>('[role=menuitem]')];
  const at = all.indexOf(document.activeElement as HTMLElement);
  all[(at + step + all.length) % all.length]?.focus();
}

/** A button that opens a menu, which is navigated with the arrow keys. */
export function Menu({ label, button, buttonClass, items }: MenuProps) {
  return (
    <Popover label={label} title={label} button={button} buttonClass={buttonClass} align="right" role="menu">
      {(close) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: only handles keys that bubble from the items.
        <div role="presentation" onKeyDown={move}>
          {items.map((item) => (
            <button
              key={item.label}
              type="button"
              role="menuitem"
              tabIndex={-1}
              data-autofocus
              aria-disabled={item.unavailable === undefined ? undefined : true}
              onClick={() => {
                if (item.unavailable !== undefined) return;
                close();
                item.run();
              }}
            >
              {item.icon}
              {item.unavailable === undefined ? (
                item.label
              ) : (
                <span>
                  {item.label} <small>{item.unavailable}</small>
                </span>
              )}
              {item.keys && <kbd>{item.keys}</kbd>}
            </button>
          ))}
        </div>
      )}
    </Popover>
  );
}
