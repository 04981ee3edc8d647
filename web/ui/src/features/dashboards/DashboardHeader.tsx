import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Fragment, lazy, type ReactNode, Suspense } from 'react';
import { Link } from 'wouter';
import { setFavourite } from '../../api/index.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { dateTime } from '../../ui/format.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { ChevronDown, Clock, Info, RefreshCw, Star } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Markdown } from '../../ui/Markdown.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { CertifiedBadge } from '../certification/CertifiedBadge.tsx';
import { DashboardMenu } from './DashboardMenu.tsx';

const AsOfPicker = lazy(() => import('./AsOfPicker.tsx').then((m) => ({ default: m.AsOfPicker })));

interface DashboardHeaderProps {
  dashboard: DashboardResponse;
  /** The age of the data, shown before the tools. */
  children?: ReactNode;
  asOf: string | null;
  onAsOf: (time: string | null) => void;
  onRefresh: () => void;
  onSubscribe: () => void;
}

/** The dashboard's toolbar: breadcrumb, favorite, description, time travel, refresh and menu. */
export function DashboardHeader({
  dashboard,
  children,
  asOf,
  onAsOf,
  onRefresh,
  onSubscribe,
}: DashboardHeaderProps) {
  const { slug, favourite } = dashboard;
  const { spec } = dashboard.resource;
  const folders = (spec.folder ?? '').split('/').filter(Boolean);
  return (
    <header className="page-head dashboard-head">
      <nav className="crumb" aria-label="Breadcrumb">
        <Link href="/d">Dashboards</Link>
        {folders.map((folder) => (
          <Fragment key={folder}>
            <span className="sep">/</span>
            <span>{folder}</span>
          </Fragment>
        ))}
        <span className="sep">/</span>
        <h1>{spec.title}</h1>
      </nav>
      <CertifiedBadge kind="dashboard" slug={slug} />
      <FavoriteButton slug={slug} favourite={favourite} />
      {spec.description && (
        <Popover
          title="Description"
          label="Description"
          width={340}
          buttonClass="btn ghost small icon"
          button={<Info size={16} aria-hidden="true" />}
        >
          {() => (
            <div className="note">
              <Markdown text={spec.description ?? ''} />
            </div>
          )}
        </Popover>
      )}
      <span className="grow" />
      <span className="head-note">{children}</span>
      <Popover
        title="View at an earlier time"
        hint="View at an earlier time"
        align="right"
        width={280}
        buttonClass={asOf ? 'chip on' : 'btn ghost as-of-now'}
        button={
          <>
            <Clock size={14} aria-hidden="true" />
            {asOf ? `As of ${dateTime(Date.parse(asOf))}` : 'As of now'}
            <ChevronDown size={14} aria-hidden="true" />
          </>
        }
      >
        {(close) => (
          <Suspense fallback={<Loading lines={2} />}>
            <AsOfPicker
              value={asOf}
              onChange={(time) => {
                onAsOf(time);
                close();
              }}
            />
          </Suspense>
        )}
      </Popover>
      <button
        type="button"
        className="btn ghost icon not-on-phone"
        aria-label="Refresh (r)"
        title="Refresh (r)"
        onClick={onRefresh}
      >
        <RefreshCw size={16} aria-hidden="true" />
      </button>
      <DashboardMenu dashboard={dashboard} onSubscribe={onSubscribe} onRefresh={onRefresh} />
    </header>
  );
}

function FavoriteButton({ slug, favourite }: { slug: string; favourite: boolean }) {
  const client = useQueryClient();
  const change = useMutation({
    mutationFn: () => setFavourite('dashboard', slug, !favourite),
    onSuccess: async () => {
      const changed = [['dashboard', slug], ['home'], ['dashboards']];
      // Cancel requests in flight, which would return the state from before the change.
      await Promise.all(changed.map((queryKey) => client.cancelQueries({ queryKey })));
      await Promise.all(changed.map((queryKey) => client.invalidateQueries({ queryKey })));
    },
  });
  const label = favourite ? 'Remove from favorites' : 'Add to favorites';
  useHotkeys([{ keys: 's', description: label, run: () => change.mutate() }]);
  return (
    <button
      type="button"
      className="btn ghost small icon"
      aria-label={label}
      aria-pressed={favourite}
      title={`${label} (s)`}
      disabled={change.isPending}
      onClick={() => change.mutate()}
    >
      <Star size={16} aria-hidden="true" fill={favourite ? 'currentColor' : 'none'} />
    </button>
  );
}
