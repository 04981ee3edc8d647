import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { exitViewAs, type ViewAsStatus } from '../../api/admin.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { timeOfDay } from '../../ui/format.ts';
import { Eye } from '../../ui/icons.ts';
import { SESSION_KEY } from './session.ts';
import { reloadAllTabs } from './viewAs.ts';
import './viewAs.css';

/** How often the banner checks whether the server has ended the view. */
const RECHECK_MILLIS = 10_000;

/** States whose view this is and until when, with a button that exits it. */
export function ViewAsBanner({ view }: { view: ViewAsStatus }) {
  const client = useQueryClient();
  const exit = useMutation({
    mutationFn: exitViewAs,
    onSuccess: () => reloadAllTabs(view.role ? '/admin/roles' : '/admin/users'),
  });
  useEffect(() => {
    const timer = setInterval(() => client.invalidateQueries({ queryKey: SESSION_KEY }), RECHECK_MILLIS);
    return () => clearInterval(timer);
  }, [client]);
  const subject = <b>{view.role ? `a member of ${view.name}` : view.name}</b>;
  return (
    <section className="view-as" aria-label="View as">
      <Eye size={16} aria-hidden="true" />
      <p className="grow" role="status">
        {view.ended ? (
          <>The view as {subject} has ended. Exit to continue as yourself.</>
        ) : (
          <>
            You are viewing Weir as {subject} until {timeOfDay(view.expiresEpochMillis)}. The view is
            read-only and recorded under your name.
          </>
        )}
      </p>
      <button type="button" className="btn small" disabled={exit.isPending} onClick={() => exit.mutate()}>
        Exit view
      </button>
      {exit.error && <ErrorNote error={exit.error} />}
    </section>
  );
}
