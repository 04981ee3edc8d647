import { useEffect, useRef } from 'react';

const UNDO_MILLIS = 10_000;

/** A toast that reports a removed cell and offers undo. */
export function UndoToast({
  text,
  undo,
  onClose,
}: {
  text: string;
  undo: (() => void) | null;
  onClose: () => void;
}) {
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const timer = setTimeout(() => close.current(), UNDO_MILLIS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="toast" role="status">
      {text}
      <button
        type="button"
        className="btn small"
        onClick={() => {
          undo?.();
          onClose();
        }}
      >
        Undo
      </button>
    </div>
  );
}
