import { useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { X } from '../../ui/icons.ts';
import { objectPath } from '../shell/sections.ts';
import { type Notice, showNotice, useNotice } from './notice.ts';
import { useRestore } from './useMoveToTrash.ts';
import './toast.css';

const SHOWN_MILLIS = 10_000;
const dismiss = () => showNotice(null);

/** Reports that an object was moved to the trash or restored. Errors and warnings stay until dismissed. */
export function TrashToast() {
  const notice = useNotice();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!notice || 'error' in notice || ('trashed' in notice && notice.trashed.warning)) return undefined;
    const timer = setInterval(() => box.current?.matches(':hover, :focus-within') || dismiss(), SHOWN_MILLIS);
    return () => clearInterval(timer);
  }, [notice]);
  return (
    <div aria-live="polite">
      {notice && (
        <div ref={box} className="pop trash-toast">
          <Message notice={notice} />
          <button type="button" className="btn ghost small icon" aria-label="Dismiss" onClick={dismiss}>
            <X size={14} aria-hidden="true" />
          </button>
        </div>
      )}
    </div>
  );
}

function Message({ notice }: { notice: Notice }) {
  const restore = useRestore();
  if ('error' in notice) return <ErrorNote error={notice.error} />;
  if ('trashed' in notice) {
    const { id, title, warning } = notice.trashed;
    return (
      <>
        <span>
          “{title}” was moved to the trash.{warning && ` ${warning}`}
        </span>
        <button
          type="button"
          className="btn small"
          disabled={restore.isPending}
          onClick={() => restore.mutate(id)}
        >
          Undo
        </button>
      </>
    );
  }
  const { kind, slug, title, renamed } = notice.restored;
  return (
    <>
      <span>
        “{title}” was restored{renamed && ` with a new link, ${slug}, because its name was taken`}.
      </span>
      <Link className="btn small" href={objectPath(kind, slug)} onClick={dismiss}>
        Open
      </Link>
    </>
  );
}
