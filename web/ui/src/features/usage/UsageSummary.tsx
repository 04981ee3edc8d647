import { Link } from 'wouter';
import type { Usage } from '../../api/activity.ts';
import { bytes, dataTime, exact, locale, percent } from '../../ui/format.ts';
import { Warnings } from '../../ui/Warnings.tsx';
import { costText, cpuText, priceText } from './cost.ts';
import { groupingOf, originOf, queriesPath, type UsageFilters } from './usageQuery.ts';

export const dayText = (day: string) => dataTime(Date.parse(day), 'day');

/** Shows the totals of a range and states their scope. */
export function UsageSummary({ usage, filters }: { usage: Usage; filters: UsageFilters }) {
  const { total, price } = usage;
  const by = groupingOf(filters);
  const totals = [
    {
      label: 'CPU time',
      value: cpuText(total.cpuSeconds),
      note: `${(total.cpuSeconds / 3600).toLocaleString(locale(), { maximumSignificantDigits: 4 })} CPU hours`,
    },
    ...(price && total.cost != null
      ? [
          {
            label: 'Cost',
            value: costText(total.cost, price.currency),
            note: `${priceText(price)} per CPU hour`,
          },
        ]
      : []),
    { label: 'Queries', value: exact(total.queries), note: `${exact(total.failedQueries)} failed` },
    {
      label: 'Result cache hits',
      value: exact(total.cacheHits),
      note: total.queries > 0 ? `${percent(total.cacheHits / total.queries)} of queries` : '',
    },
    {
      label: 'Scanned',
      value: bytes(total.bytesScanned),
      note: `${exact(total.rowsReturned)} rows returned`,
    },
  ];
  return (
    <>
      {usage.retentionCut && (
        <Warnings
          warnings={[
            `Usage is retained for ${usage.retentionDays} days, so the range begins on ${dayText(usage.from)}.`,
          ]}
        />
      )}
      <dl className="usage-totals">
        {totals.map(({ label, value, note }) => (
          <div key={label} className="card">
            <dt>{label}</dt>
            <dd className="value">{value}</dd>
            <dd className="mut sm">{note}</dd>
          </div>
        ))}
      </dl>
      <p className="sm t2 usage-scope">
        {usage.allUsers ? 'Usage' : 'Your own usage'}
        {originOf(by) && ` through ${by}s`} from {dayText(usage.from)} to {dayText(usage.to)}; days are in{' '}
        {usage.timeZone}.
        {total.unmeasuredQueries > 0 &&
          ` CPU time and scanned bytes are not measured for writes, commands and unsuccessful queries: ${exact(total.unmeasuredQueries)} of ${exact(total.queries)}.`}{' '}
        <Link href={queriesPath(filters, usage)}>Show the queries</Link>
      </p>
    </>
  );
}
