import { useMutation, useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { checkNotebook } from '../../api/index.ts';
import { listNotebookRuns } from '../../api/notebooks.ts';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useWarehouseCalendar } from '../calendar/useWarehouseCalendar.ts';
import { FormDialog, FormSection } from '../schedules/FormDialog.tsx';
import { RunsTable } from '../schedules/RunsTable.tsx';
import { describeTriggers, type Triggers } from '../schedules/recurrence.ts';
import { defaultSchedule, ScheduleFields } from '../schedules/ScheduleFields.tsx';
import { SignInWarning } from '../schedules/SignInWarning.tsx';
import { resourceOf } from './notebook.ts';

interface NotebookScheduleProps {
  notebook: NotebookResponse;
  /** The current spec, including unsaved changes. */
  spec: NotebookSpec;
  /** Replaces the spec; null if the notebook is read-only. */
  change: ((spec: NotebookSpec) => void) | null;
  onClose: () => void;
}

/** Edits the schedule of a notebook and lists its runs. */
export function NotebookSchedule({
  notebook: { slug, resource },
  spec,
  change,
  onClose,
}: NotebookScheduleProps) {
  const scheduled = Boolean(spec.schedule || spec.after?.length);
  const timeZone = useWarehouseCalendar().data?.calendar.timeZone;
  const [initial] = useState<Triggers>(
    scheduled
      ? { schedule: spec.schedule, after: spec.after }
      : { schedule: { ...defaultSchedule(), ...(timeZone && timeZone !== 'UTC' && { timeZone }) } },
  );
  const [triggers, setTriggers] = useState(initial);
  const latest = useRef(spec);
  latest.current = spec;
  const save = useMutation({
    mutationFn: async ({ schedule, after }: Triggers) => {
      // An invalid schedule would stop the notebook from being saved, so check it first.
      await checkNotebook(slug, resourceOf(slug, { ...spec, schedule, after }, resource));
      change?.({ ...latest.current, schedule, after: after?.length ? after : undefined });
    },
    onSuccess: onClose,
  });
  const runs = useQuery({
    queryKey: ['notebook-runs', slug, resource.status?.lastRunTime],
    queryFn: () => listNotebookRuns(slug),
    staleTime: 0,
  });
  return (
    <FormDialog
      label="Schedule"
      dirty={triggers !== initial}
      problem={save.error && <ErrorNote error={save.error} />}
      onSubmit={() => save.mutate(triggers)}
      onClose={onClose}
      actions={
        change && (
          <>
            {scheduled && (
              <button type="button" className="btn danger" onClick={() => save.mutate({})}>
                Remove schedule
              </button>
            )}
            <button type="submit" className="btn primary" disabled={save.isPending}>
              Save
            </button>
          </>
        )
      }
    >
      <FormSection title="When">
        <SignInWarning of={{ notebook: slug }} editing={change !== null} />
        {change ? (
          <ScheduleFields value={triggers} onChange={setTriggers} />
        ) : (
          <p>{describeTriggers(spec)}</p>
        )}
        <p className="sm t2">
          A run executes every SQL cell from top to bottom, including cells that modify data. It uses the
          parameters’ defaults and the privileges common to the last editors of the SQL and schedule.
        </p>
      </FormSection>
      <FormSection title="Runs">
        {runs.error && <ErrorNote error={runs.error} />}
        {runs.data?.length === 0 && <p className="mut">No runs are recorded yet.</p>}
        {runs.data && runs.data.length > 0 && (
          <RunsTable
            runs={runs.data.map((run) => ({
              ...run,
              state: (
                <span className={`tag ${run.failure ? 'bad' : 'ok'}`}>
                  {run.failure ? 'failed' : 'succeeded'}
                </span>
              ),
              details: run.failure ?? '',
            }))}
          />
        )}
      </FormSection>
    </FormDialog>
  );
}
