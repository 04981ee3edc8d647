import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from 'wouter';
import {
  listSubscriptions,
  type SubscriberState,
  type Subscription,
  setSubscribed,
} from '../../api/reports.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { describeTriggers } from '../schedules/recurrence.ts';
import { FORMATS } from './spec.ts';

const KEY = ['subscriptions'];

/** Loads the reports that name the current user as a recipient. */
export const useSubscriptions = (enabled = true) =>
  useQuery({ queryKey: KEY, queryFn: listSubscriptions, enabled, staleTime: 0 });

const PROBLEMS: Partial<Record<SubscriberState, string>> = {
  NO_ACCESS: 'Not sent: its content is not shared with you. Ask the owner.',
  NO_ADDRESS: 'Not sent: you have no email address. Ask an administrator.',
};

function State({ subscription: { state, suspended } }: { subscription: Subscription }) {
  if (state === 'UNSUBSCRIBED') return <span className="tag">unsubscribed</span>;
  if (PROBLEMS[state]) return <span className="warn">{PROBLEMS[state]}</span>;
  return suspended ? <span className="tag warn">paused</span> : <span className="tag ok">subscribed</span>;
}

/** Lists the current user's subscriptions, each with a button to unsubscribe. */
export function Subscriptions({ subscriptions }: { subscriptions: Subscription[] }) {
  const client = useQueryClient();
  const toggle = useMutation({
    mutationFn: ({ slug, state }: Subscription) => setSubscribed(slug, state === 'UNSUBSCRIBED'),
    onSettled: () => client.invalidateQueries({ queryKey: KEY }),
  });
  return (
    <section className="card" aria-label="Your subscriptions">
      <div className="card-head">
        <h2>Your subscriptions</h2>
      </div>
      {toggle.error && <ErrorNote error={toggle.error} />}
      <div className="scroll">
        <table className="t roomy subscriptions">
          <thead>
            <tr>
              <th>Title</th>
              <th>Owner</th>
              <th>Format</th>
              <th>Schedule</th>
              <th>State</th>
              <th className="r">Action</th>
            </tr>
          </thead>
          <tbody>
            {subscriptions.map((each) => (
              <tr key={each.slug}>
                <td>
                  <b>{each.link ? <Link href={each.link}>{each.title}</Link> : each.title}</b>{' '}
                  {each.alert && <span className="tag">alert</span>}
                </td>
                <td className="t2">{each.owner}</td>
                <td>{FORMATS[each.format].label}</td>
                <td>
                  {each.cron
                    ? describeTriggers({ schedule: { cron: each.cron, timeZone: each.timeZone ?? 'UTC' } })
                    : 'When the data changes'}
                </td>
                <td>
                  <State subscription={each} />
                </td>
                <td className="r">
                  <button type="button" className="btn small" onClick={() => toggle.mutate(each)}>
                    {each.state === 'UNSUBSCRIBED' ? 'Subscribe again' : 'Unsubscribe'}
                  </button>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
