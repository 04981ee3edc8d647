import { Link } from 'wouter';
import type { Usage, UsageGroup, UsageMeasures } from '../../api/activity.ts';
import { bytes, exact } from '../../ui/format.ts';
import { ORIGIN_LABELS, shortName } from '../queries/origin.ts';
import { objectPath } from '../shell/sections.ts';
import { costText } from './cost.ts';
import { dayText } from './UsageSummary.tsx';
import { GROUPINGS, type Grouping, groupingOf, queriesPath, type UsageFilters } from './usageQuery.ts';

const BAR_PX = 56;

function label(by: Grouping, { key, title }: UsageGroup): string {
  if (by === 'day') return dayText(key);
  if (by === 'origin') return ORIGIN_LABELS[key as keyof typeof ORIGIN_LABELS] ?? key;
  if (by === 'user' || by === 'cluster') return key;
  return title ?? (key ? shortName(key) : 'Recorded before the upgrade, without a name');
}

/** Lists the groups of a range, each with a link to its queries. */
export function UsageTable({ id, usage, filters }: { id: string; usage: Usage; filters: UsageFilters }) {
  const by = groupingOf(filters);
  const groups = by === 'day' ? usage.groups.filter((day) => day.usage.queries > 0).reverse() : usage.groups;
  const largest = Math.max(...groups.map((group) => group.usage.cpuSeconds));
  const currency = usage.price?.currency;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <div id={id} role="tabpanel" aria-label={`Usage by ${by}`} className="scroll" tabIndex={0}>
      {groups.length === 0 ? (
        <p className="note mut">No queries in this range.</p>
      ) : (
        <table className="t roomy usage-table">
          <thead>
            <tr>
              <th>{GROUPINGS[by]}</th>
              <th className="r">Queries</th>
              <th className="r">Failed</th>
              <th className="r">Cache hits</th>
              <th className="r">Scanned</th>
              <th className="r">CPU seconds</th>
              {currency && <th className="r">Cost</th>}
            </tr>
          </thead>
          <tbody>
            {groups.map((group) => (
              <tr key={group.key}>
                <td>
                  {group.slug ? (
                    <Link href={objectPath(by, group.slug)}>{label(by, group)}</Link>
                  ) : (
                    label(by, group)
                  )}
                </td>
                <td className="r">
                  {group.key ? (
                    <Link
                      href={queriesPath(filters, usage, group)}
                      aria-label={`${exact(group.usage.queries)} queries of ${label(by, group)}`}
                    >
                      {exact(group.usage.queries)}
                    </Link>
                  ) : (
                    exact(group.usage.queries)
                  )}
                </td>
                <Measures usage={group.usage} currency={currency} largest={largest} />
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <td>Total</td>
              <td className="r">{exact(usage.total.queries)}</td>
              <Measures usage={usage.total} currency={currency} largest={0} />
            </tr>
          </tfoot>
        </table>
      )}
      {usage.omittedGroups > 0 && (
        <p className="note mut">
          {exact(usage.omittedGroups)} more rows with less CPU time are in the total and in the CSV file.
        </p>
      )}
    </div>
  );
}

interface MeasuresProps {
  usage: UsageMeasures;
  currency: string | undefined;
  /** The CPU time of the longest bar; 0 for no bar. */
  largest: number;
}

function Measures({ usage, currency, largest }: MeasuresProps) {
  return (
    <>
      <td className="r">{exact(usage.failedQueries)}</td>
      <td className="r">{exact(usage.cacheHits)}</td>
      <td className="r">{bytes(usage.bytesScanned)}</td>
      <td className="r">
        <span className="bar-cell">
          <i style={{ width: largest > 0 ? (usage.cpuSeconds / largest) * BAR_PX : 0 }} />
          {exact(usage.cpuSeconds, 3)}
        </span>
      </td>
      {currency && <td className="r">{costText(usage.cost ?? 0, currency)}</td>}
    </>
  );
}
