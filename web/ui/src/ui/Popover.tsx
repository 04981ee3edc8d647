import { type ReactNode, useId, useLayoutEffect, useRef, useState } from 'react';

interface PopoverProps {
  /** The content of the trigger button. */
  button: ReactNode;
  buttonClass: string;
  /** The accessible name of the button; omit it if the button has text. */
  label?: string;
  /** The accessible name of the panel. */
  title: string;
  hint?: string;
  align?: 'left' | 'right';
  width?: number;
  role?: 'dialog' | 'menu';
  children: (close: () => void) => ReactNode;
}

const MARGIN = 8;

/**
 * A button with a panel below it. Escape or an outside click closes it. Focus moves into the panel and back.
 */
export function Popover({
  button,
  buttonClass,
  label,
  title,
  hint,
  align = 'left',
  width,
  role = 'dialog',
  children,
}: PopoverProps) {
  const [open, setOpen] = useState(false);
  const id = useId();
  const root = useRef<HTMLSpanElement>(null);
  const trigger = useRef<HTMLButtonElement>(null);
  const panel = useRef<HTMLDivElement>(null);

  const close = () => {
    setOpen(false);
    trigger.current?.focus();
  };

  useLayoutEffect(() => {
    if (!open) return;
    const outside = (event: PointerEvent) => {
      const target = event.target as Element;
      // A click in a date picker's calendar does not close the panel, although the calendar is rendered
      // outside it.
      if (!root.current?.contains(target) && !target.closest('.ant-picker-dropdown')) setOpen(false);
    };
    document.addEventListener('pointerdown', outside);
    return () => document.removeEventListener('pointerdown', outside);
  }, [open]);

  useLayoutEffect(() => {
    const box = panel.current;
    if (!open || !box) return;
    const edges = box.getBoundingClientRect();
    const over = edges.right - (window.innerWidth - MARGIN);
    if (over > 0) box.style.translate = `${-over}px 0`;
    else if (edges.left < MARGIN) box.style.translate = `${MARGIN - edges.left}px 0`;
    const target = box.querySelector<HTMLElement>('[data-autofocus], input, button, a, [tabindex="0"]');
    (target ?? box).focus();
  }, [open]);

  return (
    <span ref={root} style={{ position: 'relative', display: 'inline-flex' }}>
      <button
        ref={trigger}
        type="button"
        className={buttonClass}
        aria-label={label}
        title={hint ?? label}
        aria-haspopup={role}
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        onClick={() => setOpen(!open)}
      >
        {button}
      </button>
      {open && (
        // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the focused descendant.
        // biome-ignore lint/a11y/useAriaPropsSupportedByRole: the role is dialog or menu.
        <div
          ref={panel}
          id={id}
          role={role}
          aria-label={title}
          tabIndex={-1}
          className={`pop ${role === 'menu' ? 'menu' : ''}`}
          style={{ top: 'calc(100% + 4px)', [align]: 0, width, maxWidth: 'calc(100vw - 16px)' }}
          onKeyDown={(event) => {
            if (event.key !== 'Escape') return;
            event.preventDefault();
            event.stopPropagation();
            close();
          }}
        >
          {children(close)}
        </div>
      )}
    </span>
  );
}
