import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { Usage } from '../../api/activity.ts';
import { type Bill, type BillMeasures, billCsvUrl, loadBill } from '../../api/bill.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Download } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { ORIGIN_LABELS } from '../queries/origin.ts';
import { costText } from './cost.ts';
import { FilterSelect } from './ScopeFilters.tsx';
import { dayText } from './UsageSummary.tsx';
import type { UsageFilters } from './usageQuery.ts';

const GROUPINGS = {
  team: 'Team',
  user: 'User',
  cluster: 'Cluster',
  workload: 'Workload',
  origin: 'Origin',
  day: 'Day',
};
type Grouping = keyof typeof GROUPINGS;

function label(by: Grouping, key: string): string {
  if (by === 'day') return dayText(key);
  if (by === 'origin') return ORIGIN_LABELS[key as keyof typeof ORIGIN_LABELS] ?? key;
  return by === 'workload' ? key.charAt(0) + key.slice(1).toLowerCase() : key;
}

interface BillCardProps {
  usage: Usage;
  filters: UsageFilters;
  grouping: string | undefined;
  onGroup: (grouping: string) => void;
}

/** Shows the pod time in the page's range, shared out by use. */
export function BillCard({ usage, filters, grouping, onGroup }: BillCardProps) {
  const by = grouping && Object.hasOwn(GROUPINGS, grouping) ? (grouping as Grouping) : 'team';
  const { user, cluster, origin } = filters;
  const query = {
    from: usage.from,
    to: usage.to,
    by,
    ...(user && { user }),
    ...(cluster && { cluster }),
    ...(origin && { origin }),
  };
  const { data, error, isPending } = useQuery({
    queryKey: ['bill', query],
    queryFn: async () => ({ by, bill: await loadBill(query) }),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  return (
    <section className="card" aria-label="Bill">
      <div className="bill-head">
        <h2>{usage.allUsers ? 'Bill' : 'Your share of the bill'}</h2>
        <FilterSelect label="Totals per" value={by} options={Object.entries(GROUPINGS)} onChange={onGroup} />
        <a className="btn" href={billCsvUrl(query)} download>
          <Download size={14} aria-hidden="true" />
          Download the bill
        </a>
      </div>
      {error && <ErrorNote error={error} />}
      {isPending && <Loading label="Loading the bill" />}
      {data && <BillTable {...data} />}
      <p className="bill-note sm t2">
        Each day of a cluster's pods is shared out by busy time, including writes and failed queries. A day
        without work is listed as unused. Today's shares change until the day ends. The estimated cost covers
        all requested cores, so do not add the cost of CPU time to it.
        {data &&
          data.bill.omittedGroups > 0 &&
          ` ${exact(data.bill.omittedGroups)} more rows are in the total and in the download.`}
      </p>
    </section>
  );
}

function BillTable({ by, bill }: { by: Grouping; bill: Bill }) {
  const { currency } = bill;
  const row = (name: string, share: BillMeasures) => (
    <tr key={name}>
      <td>{name}</td>
      <td className="r">{exact(share.operations)}</td>
      <td className="r">{exact(share.busySeconds, 3)}</td>
      <td className="r">{exact(share.estimatedIdleSeconds, 1)}</td>
      <td className="r">{exact(share.podSeconds, 1)}</td>
      {currency && <td className="r">{costText(share.estimatedCost ?? 0, currency)}</td>}
    </tr>
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <div className="scroll" tabIndex={0}>
      <table className="t roomy usage-table">
        <thead>
          <tr>
            <th>{GROUPINGS[by]}</th>
            <th className="r">Operations</th>
            <th className="r">Busy seconds</th>
            <th className="r">Idle seconds (estimated)</th>
            <th className="r">Pod seconds</th>
            {currency && <th className="r">Cost (estimated)</th>}
          </tr>
        </thead>
        <tbody>{bill.groups.map((group) => row(label(by, group.key), group.share))}</tbody>
        <tfoot>{row('Total', bill.total)}</tfoot>
      </table>
    </div>
  );
}
