import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { checkSubscribers, loadReportingSettings, type SubscriberState } from '../../api/reports.ts';
import type { SourceRef } from './source.ts';
import './reports.css';

const REASONS: Record<Exclude<SubscriberState, 'SUBSCRIBED'>, string> = {
  UNSUBSCRIBED: 'Unsubscribed.',
  REMOVED: 'Skipped: no longer a user.',
  INACTIVE: 'Skipped: disabled, or must sign in again.',
  NO_ACCESS: 'Skipped until the dashboard or notebook is shared with this user.',
  NO_ADDRESS: 'Skipped until an administrator adds an email address for this user.',
};

/** Loads whether each user would receive a report. `report` is undefined for a new one. */
export function useSubscriberStates(report: string | undefined, source: SourceRef | null, users: string[]) {
  const request = { report, users, ...(source && { [source.kind]: source.slug }) };
  const { data, error } = useQuery({
    queryKey: ['report-subscribers', request],
    queryFn: () => checkSubscribers(request),
    enabled: users.length > 0,
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  return { stateOf: (name: string) => data?.find((user) => user.name === name)?.state, error };
}

/** Says whose rows a user receives, or why the user receives nothing. */
export function SubscriberNote({ state }: { state: SubscriberState | undefined }) {
  if (state === undefined) return null;
  return state === 'SUBSCRIBED' ? (
    <span className="sm mut">Gets only the rows that this user may see</span>
  ) : (
    <span className="sm warn">{REASONS[state]}</span>
  );
}

const useMailConfigured = () =>
  useQuery({ queryKey: ['reporting-settings'], queryFn: loadReportingSettings }).data?.mailConfigured;

/** Warns that email cannot be sent, unless the server has a mail server. */
export function MailWarning() {
  return useMailConfigured() === false ? (
    <p className="note report-warning" role="status">
      <b className="warn">Email is not configured on this server.</b> Delivery to users and email addresses
      fails until an administrator sets WEIR_MAIL_SERVER and WEIR_MAIL_FROM, or spec.mail of the Warehouse.
    </p>
  ) : null;
}
