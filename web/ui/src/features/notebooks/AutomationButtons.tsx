import { useState } from 'react';
import { useSearchParams } from 'wouter';
import type { NotebookResponse, NotebookSpec } from '../../api/types.ts';
import { dateTime } from '../../ui/format.ts';
import { Clock, Mail, TriangleAlert } from '../../ui/icons.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';

const NotebookSchedule = lazyComponent(
  () => import('./NotebookSchedule.tsx').then((m) => m.NotebookSchedule),
  () => null,
);
const SubscribeDialog = lazyComponent(
  () => import('../reports/SubscribeDialog.tsx').then((m) => m.SubscribeDialog),
  () => null,
);

interface AutomationButtonsProps {
  notebook: NotebookResponse;
  spec: NotebookSpec;
  /** Replaces the spec; null if the notebook is read-only. */
  change: ((spec: NotebookSpec) => void) | null;
}

/** The Schedule button, which also shows the last and next run, and the Subscribe button. */
export function AutomationButtons({ notebook, spec, change }: AutomationButtonsProps) {
  const [open, setOpen] = useState<'schedule' | 'subscribe' | null>(null);
  const [search] = useSearchParams();
  const { lastRunTime: last, nextRunTime: next, lastRunState } = notebook.resource.status ?? {};
  const scheduled = Boolean(spec.schedule || spec.after?.length);
  const failed = scheduled && lastRunState === 'Failed';
  const times = [
    last && `Ran ${dateTime(Date.parse(last))}${lastRunState === 'Failed' ? ', failed' : ''}`,
    next && `${last ? 'runs' : 'Runs'} next ${dateTime(Date.parse(next))}`,
  ].filter(Boolean);
  const filters = Object.fromEntries(
    (spec.parameters ?? []).flatMap(({ name }) => search.getAll(`p.${name}`).map((value) => [name, value])),
  );
  const Icon = failed ? TriangleAlert : Clock;
  return (
    <>
      {(change || scheduled || last) && (
        <button
          type="button"
          className={`btn ghost ${failed ? 'danger' : ''}`}
          title={times.join(' · ') || 'Run this notebook automatically'}
          onClick={() => setOpen('schedule')}
        >
          <Icon size={14} aria-hidden="true" />
          {failed ? 'Scheduled run failed' : scheduled ? 'Scheduled' : 'Schedule'}
        </button>
      )}
      <button type="button" className="btn ghost" onClick={() => setOpen('subscribe')}>
        <Mail size={14} aria-hidden="true" />
        Subscribe
      </button>
      {open === 'schedule' && (
        <NotebookSchedule notebook={notebook} spec={spec} change={change} onClose={() => setOpen(null)} />
      )}
      {open === 'subscribe' && (
        <SubscribeDialog
          target={{ kind: 'notebook', slug: notebook.slug, filters }}
          onClose={() => setOpen(null)}
        />
      )}
    </>
  );
}
