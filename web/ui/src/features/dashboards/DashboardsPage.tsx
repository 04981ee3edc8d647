import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useLocation, useSearchParams } from 'wouter';
import { listDashboards } from '../../api/index.ts';
import type { DashboardSummary } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { CircleCheck, Plus, TriangleAlert } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { FolderAccess } from '../sharing/FolderAccess.tsx';
import { FavoriteStar } from './FavoriteStar.tsx';
import { ImportButton } from './ImportButton.tsx';
import { Thumbnail } from './Thumbnail.tsx';
import './dashboards.css';

/** Whether a dashboard is in a folder or one of its subfolders. */
const isIn = (folder: string, dashboard: DashboardSummary) =>
  folder === '' || `${dashboard.folder ?? ''}/`.startsWith(`${folder}/`);

/** Lists dashboards, with search and a folder filter. */
export function DashboardsPage() {
  const [text, setText] = useState('');
  const dashboards = useQuery({ queryKey: ['dashboards'], queryFn: listDashboards });
  useEffect(() => {
    document.title = 'Dashboards · Weir';
  }, []);
  const [, navigate] = useLocation();
  useHotkeys([{ keys: 'c', description: 'New dashboard', run: () => navigate('/new') }]);
  const [search, setSearch] = useSearchParams();
  const folder = search.get('folder') ?? '';
  const openFolder = (name: string) => setSearch(name ? { folder: name } : {});
  const all = dashboards.data ?? [];
  const folders = [...new Set(all.flatMap((d) => d.folder || []))].sort();
  const shown = all
    .filter((d) => isIn(folder, d))
    .filter((d) => `${d.title} ${d.folder ?? ''} ${d.owner}`.toLowerCase().includes(text.toLowerCase()))
    // Favorites first, then the most recently updated.
    .sort((a, b) => Number(b.favourite) - Number(a.favourite) || b.updatedEpochMillis - a.updatedEpochMillis);
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Dashboards</h1>
        </div>
        <span className="grow" />
        <input
          className="field"
          placeholder="Find a dashboard"
          aria-label="Find a dashboard"
          value={text}
          onChange={(e) => setText(e.target.value)}
        />
        <FolderAccess folder={folder} />
        <ImportButton />
        <Link className="btn primary" href="/new" title="New dashboard (c)">
          <Plus size={14} aria-hidden="true" />
          New dashboard
        </Link>
      </header>
      <div className="page-body scroll">
        {dashboards.error && <ErrorNote error={dashboards.error} />}
        {dashboards.isPending && <Loading />}
        {dashboards.data && shown.length === 0 && (
          <p className="mut">
            {text ? `No dashboard matches “${text}”.` : 'No dashboards yet. '}
            {!text && <Link href="/new">Create a dashboard</Link>}
          </p>
        )}
        {folders.length > 0 && (
          <nav className="folder-bar" aria-label="Folders">
            {['', ...folders].map((name) => (
              <button
                key={name}
                type="button"
                className={`chip ${name === folder ? 'on' : ''}`}
                aria-pressed={name === folder}
                onClick={() => openFolder(name)}
              >
                {name || 'All'}
              </button>
            ))}
          </nav>
        )}
        {shown.length > 0 && (
          <section className="card scroll" aria-label="Dashboards">
            <table className="t roomy">
              <thead>
                <tr>
                  <th>Title</th>
                  <th>Folder</th>
                  <th>Owner</th>
                  <th className="r">Charts</th>
                  <th>State</th>
                  <th>Updated</th>
                </tr>
              </thead>
              <tbody>
                {shown.map((d) => (
                  <tr key={d.slug}>
                    <td>
                      <span className="row">
                        <FavoriteStar dashboard={d} />
                        <Thumbnail dashboard={d} />
                        <Link href={`/d/${encodeURIComponent(d.slug)}`}>
                          <b>{d.title}</b>
                        </Link>
                        <CertifiedMark kind="dashboard" slug={d.slug} />
                      </span>
                    </td>
                    <td className="t2">{d.folder}</td>
                    <td className="t2">{d.owner}</td>
                    <td className="r">{d.charts}</td>
                    <td>
                      {d.ready ? (
                        <span className="row ok">
                          <CircleCheck size={14} aria-hidden="true" />
                          Ready
                        </span>
                      ) : (
                        <span className="row warn" title={d.message ?? undefined}>
                          <TriangleAlert size={14} aria-hidden="true" />
                          {d.message ?? 'Not ready'}
                        </span>
                      )}
                    </td>
                    <td className="tn">
                      {dateTime(d.updatedEpochMillis)}{' '}
                      <span className="mut">{ago(d.updatedEpochMillis)}</span>
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </div>
    </>
  );
}
