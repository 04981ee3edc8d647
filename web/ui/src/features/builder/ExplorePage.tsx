import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useId, useState } from 'react';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChevronDown } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { exploreUrl } from '../dashboard-model/exploreUrl.ts';
import { ChartBuilder, UndoButtons } from './ChartBuilder.tsx';
import type { QueryContext } from './context.ts';
import { type Draft, draftOf } from './draft.ts';
import { loadStart, requestedContext } from './exploreStart.ts';
import { SaveChartForm } from './SaveChartForm.tsx';
import { useBuilder } from './useBuilder.ts';

/** Browsers limit how often a page may replace its URL. */
const URL_MILLIS = 500;

/** Builds a chart from the table, model, SQL or chart in the URL, before it is saved. */
export function ExplorePage() {
  const client = useQueryClient();
  const [parameters] = useState(() => new URLSearchParams(location.search || location.hash.slice(1)));
  const start = useQuery({
    queryKey: ['explore-start', useId()],
    queryFn: async () => {
      const context = requestedContext(parameters);
      return { context, draft: await loadStart(client, parameters, context) };
    },
    structuralSharing: false,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  });
  useEffect(() => {
    document.title = 'New chart · Weir';
  }, []);
  if (start.isPending) return <Loading label="Loading the chart" />;
  return (
    <Explorer
      start={start.data?.draft ?? draftOf({ name: 'chart', type: 'Table' }, true)}
      error={start.error}
      context={start.data?.context ?? { namespace: parameters.get('namespace') ?? undefined }}
    />
  );
}

interface ExplorerProps {
  start: Draft;
  /** The reason why the chart in the URL could not be opened. */
  error: Error | null;
  context: QueryContext;
}

function Explorer({ start, error, context }: ExplorerProps) {
  const builder = useBuilder(() => start, context);
  const { chart, hasQuery } = builder;
  // The URL follows the user's changes, so that a reload or a shared link shows the same chart.
  const url =
    hasQuery && (builder.undo || builder.redo)
      ? exploreUrl(chart, context.namespace, context.calendar)
      : null;
  useEffect(() => {
    if (!url) return;
    const timer = setTimeout(() => history.replaceState(history.state, '', url), URL_MILLIS);
    return () => clearTimeout(timer);
  }, [url]);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>New chart</h1>
        </div>
        {context.calendar && <span className="tag">in the calendar of its dashboard</span>}
        <span className="grow" />
        <UndoButtons builder={builder} />
        <Popover
          title="Save the chart"
          align="right"
          width={320}
          buttonClass="btn primary"
          button={
            <>
              Save chart
              <ChevronDown size={14} aria-hidden="true" />
            </>
          }
        >
          {() => <SaveChartForm builder={builder} />}
        </Popover>
      </header>
      {error && !hasQuery && <ErrorNote error={error} />}
      <ChartBuilder builder={builder} />
    </>
  );
}
