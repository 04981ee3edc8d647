import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useLocation } from 'wouter';
import { type Activity, searchActivity } from '../../api/activity.ts';
import { cancelQuery, isFinal, loadQuery } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { Loading } from '../../ui/Loading.tsx';
import { QueryProfile } from '../queries/QueryProfile.tsx';
import { pathWith, useUrlFilters } from '../usage/useUrlFilters.ts';
import { ActivityFilterBar, ActivitySearch } from './ActivityFilterBar.tsx';
import { ACTIVITY_PANEL, ActivityTabs } from './ActivityTabs.tsx';
import { ActivityTotals } from './ActivityTotals.tsx';
import { type ActivityFilters, activityQuery, PARAMETERS } from './activityQuery.ts';
import { QueryTable } from './QueryTable.tsx';
import './activity.css';

const RUNNING_REFETCH_MILLIS = 2000;
const IDLE_REFETCH_MILLIS = 10_000;

/** A text search reads the statements of the whole range, so it is repeated only for running queries. */
function refetchMillis(activity: Activity | undefined, filters: ActivityFilters): number | false {
  if (activity?.queries.some(({ status }) => !isFinal(status.state))) return RUNNING_REFETCH_MILLIS;
  return filters.q || filters.until ? false : IDLE_REFETCH_MILLIS;
}

/** Lists the queries that match the filters in the URL, next to the profile of the selected query. */
export function ActivityPage({ id }: { id: string | undefined }) {
  const [, navigate] = useLocation();
  const [filters, change] = useUrlFilters(PARAMETERS);
  const { data, error, isPending, isPlaceholderData } = useQuery({
    queryKey: ['activity', filters],
    queryFn: ({ signal }) => searchActivity(activityQuery(filters, Date.now()), signal),
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchInterval: ({ state }) => refetchMillis(state.data, filters),
  });
  useEffect(() => {
    document.title = 'Activity · Weir';
  }, []);
  const queries = data?.queries ?? [];
  const at = queries.findIndex(({ status }) => status.id === id);
  const unlisted = useQuery({
    queryKey: ['activity', 'query', id],
    queryFn: () => loadQuery(id ?? ''),
    enabled: id !== undefined && data !== undefined && at < 0,
    refetchInterval: ({ state }) =>
      state.data && !isFinal(state.data.state) ? RUNNING_REFETCH_MILLIS : false,
  });
  const chosen = queries[at]?.status ?? unlisted.data;
  const choose = (queryId: string | undefined) =>
    navigate(pathWith(`/activity/queries${queryId ? `/${queryId}` : ''}`, filters), { replace: true });
  const step = (by: number) => choose(queries[Math.min(Math.max(at + by, 0), queries.length - 1)]?.status.id);
  const filter: typeof change = (changes) => change({ ...changes, offset: '', until: '' });
  const turnTo = (offset: number) =>
    offset === 0
      ? filter({})
      : change({ offset: String(offset), until: filters.until ?? String(data?.nowEpochMillis) });

  useHotkeys([
    { keys: 'j', description: 'Next query', run: () => step(1) },
    { keys: 'k', description: 'Previous query', run: () => step(-1) },
    {
      keys: 'x',
      description: 'Cancel query',
      run: () => chosen && !isFinal(chosen.state) && void cancelQuery(chosen.id),
    },
    {
      keys: '/',
      description: 'Search',
      run: () => document.querySelector<HTMLElement>('.activity-find')?.focus(),
    },
  ]);

  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Activity</h1>
        </div>
        <ActivityTabs selected="queries" />
        <span className="grow" />
        <ActivitySearch filters={filters} onChange={filter} />
      </header>
      <ActivityFilterBar filters={filters} onChange={filter} />
      {data && <ActivityTotals activity={data} offset={Number(filters.offset) || 0} onPage={turnTo} />}
      <div className={`activity ${chosen ? 'has-profile' : ''}`}>
        <section
          className="scroll"
          id={ACTIVITY_PANEL}
          aria-label="Queries"
          aria-busy={isPending || isPlaceholderData}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          tabIndex={0}
        >
          {error && <ErrorNote error={error} />}
          {unlisted.error && at < 0 && <ErrorNote error={unlisted.error} />}
          {isPending && <Loading />}
          {data && queries.length === 0 && <p className="note mut">No matching queries.</p>}
          {queries.length > 0 && (
            <QueryTable
              queries={queries}
              chosen={id}
              sort={filters.sort ?? ''}
              onChoose={choose}
              onSort={(sort) => filter({ sort })}
            />
          )}
        </section>
        {chosen && (
          <QueryProfile query={chosen} cluster={queries[at]?.cluster} onClose={() => choose(undefined)} />
        )}
      </div>
    </>
  );
}
