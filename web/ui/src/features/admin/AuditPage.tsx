import { useInfiniteQuery } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { Link, useLocation, useSearch } from 'wouter';
import { type AuditItem, type AuditQuery, listAudit } from '../../api/admin.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { dateTime, zone } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { AdminLayout } from './AdminLayout.tsx';
import { AdminTable } from './AdminTable.tsx';
import { Field } from './FormDialog.tsx';
import { counted, useUsers } from './queries.ts';

const PAGE_ENTRIES = 100;
const TEXT_FILTERS = ['user', 'action', 'object', 'outcome'] as const;
const TIME_FILTERS = ['from', 'to'] as const;
const ACTIONS =
  'accept apply certify create delete drop grant invite query request request-link revoke send share sign-in sign-out update view view-as';
const OUTCOMES = { '': 'Any', OK: 'Succeeded', FAILED: 'Failed or denied', PERMISSION_DENIED: 'Denied' };

/** Reads the filters from the URL, where times are epoch milliseconds. */
function filtersOf(search: string): AuditQuery {
  const parameters = new URLSearchParams(search);
  const query: AuditQuery = {};
  for (const name of TEXT_FILTERS) {
    const value = parameters.get(name);
    if (value) query[name] = value;
  }
  for (const name of TIME_FILTERS) {
    const value = parameters.get(name);
    if (value && /^\d{1,14}$/.test(value)) query[name] = Number(value);
  }
  return query;
}

/** Formats an instant for a `datetime-local` input, in the browser's time zone. */
const localInput = (millis: number | null | undefined) =>
  millis == null
    ? ''
    : new Date(millis - new Date(millis).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** Lists audit entries, newest first. The filters are in the URL. */
export function AuditPage() {
  const search = useSearch();
  const filters = filtersOf(search);
  const log = useInfiniteQuery({
    queryKey: ['admin', 'audit', filters],
    queryFn: ({ pageParam, signal }) =>
      listAudit({ ...filters, limit: PAGE_ENTRIES, ...(pageParam && { before: pageParam }) }, signal),
    initialPageParam: '',
    getNextPageParam: (page) => page.next,
    gcTime: 0,
  });
  const entries = log.data?.pages.flatMap((page) => page.entries) ?? [];
  return (
    <AdminLayout section="audit">
      <AuditFilters key={search} filters={filters} onUnchanged={() => void log.refetch()} />
      {log.error && <ErrorNote error={log.error} />}
      {log.isPending && <Loading />}
      {entries.length > 0 && (
        <AdminTable
          label="Audit entries"
          columns={[`Time (${zone()})`, 'User', 'Action', 'Object', 'Outcome']}
          actions={false}
        >
          {entries.map((entry) => (
            <AuditRow key={entry.id} entry={entry} />
          ))}
        </AdminTable>
      )}
      {log.data && (
        <div className="admin-list">
          {log.hasNextPage && (
            <button
              type="button"
              className="btn"
              disabled={log.isFetching}
              onClick={() => log.fetchNextPage()}
            >
              Show older entries
            </button>
          )}
          <p className="mut" role="status">
            {log.hasNextPage ? 'The newest ' : ''}
            {counted(entries.length, 'matching record')}. Queries are listed under{' '}
            <Link
              href={`/activity/queries${filters.user ? `?user=${encodeURIComponent(filters.user)}` : ''}`}
            >
              Activity
            </Link>
            .
          </p>
        </div>
      )}
    </AdminLayout>
  );
}

function AuditRow({ entry }: { entry: AuditItem }) {
  return (
    <tr>
      <td className="tn">{dateTime(entry.epochMillis)}</td>
      <td>{entry.user || <span className="t2">not signed in</span>}</td>
      <td>{entry.action}</td>
      <td className="wrap fill">{entry.object}</td>
      <td>
        <span className={`tag ${entry.outcome === 'OK' ? 'ok' : 'bad'}`}>{entry.outcome}</span>
      </td>
    </tr>
  );
}

function AuditFilters({ filters, onUnchanged }: { filters: AuditQuery; onUnchanged: () => void }) {
  const [path, navigate] = useLocation();
  const users = useUsers().data ?? [];
  const outcome = filters.outcome ?? '';
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const text = (name: string) => String(form.get(name)).trim();
    const search = new URLSearchParams([
      ...TEXT_FILTERS.filter(text).map((name) => [name, text(name)]),
      ...TIME_FILTERS.filter(text).map((name) => [name, String(new Date(text(name)).getTime())]),
    ]).toString();
    if (JSON.stringify(filtersOf(search)) === JSON.stringify(filters)) onUnchanged();
    else navigate(search ? `${path}?${search}` : path);
  };
  return (
    <form className="admin-filters" aria-label="Filters" onSubmit={submit}>
      <Field label="User">
        <input className="field" name="user" list="audit-users" defaultValue={filters.user ?? ''} />
      </Field>
      <Field label="Action contains">
        <input className="field" name="action" list="audit-actions" defaultValue={filters.action ?? ''} />
      </Field>
      <Field label="Object contains">
        <input className="field" name="object" defaultValue={filters.object ?? ''} />
      </Field>
      <Field label="Outcome">
        <select className="field" name="outcome" defaultValue={outcome}>
          {Object.entries({ [outcome]: outcome, ...OUTCOMES }).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </Field>
      <Field label="From">
        <input className="field" type="datetime-local" name="from" defaultValue={localInput(filters.from)} />
      </Field>
      <Field label="Before">
        <input className="field" type="datetime-local" name="to" defaultValue={localInput(filters.to)} />
      </Field>
      <button type="submit" className="btn primary">
        Search
      </button>
      {Object.keys(filters).length > 0 && (
        <Link className="btn ghost" href={path}>
          Clear
        </Link>
      )}
      <datalist id="audit-users">
        {users.map(({ name }) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <datalist id="audit-actions">
        {ACTIONS.split(' ').map((action) => (
          <option key={action} value={action} />
        ))}
      </datalist>
    </form>
  );
}
