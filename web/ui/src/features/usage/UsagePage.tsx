import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { loadUsage, type Usage, usageCsvUrl } from '../../api/activity.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Download } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { Tabs } from '../../ui/Tabs.tsx';
import { BillCard } from './BillCard.tsx';
import { BudgetsCard, BudgetWarnings } from './BudgetsCard.tsx';
import { ComputeHeader } from './ComputeHeader.tsx';
import { priceText } from './cost.ts';
import { PriceDialog } from './PriceDialog.tsx';
import { FilterSelect, SCOPE, ScopeFilters } from './ScopeFilters.tsx';
import { UsageChart } from './UsageChart.tsx';
import { UsageSummary } from './UsageSummary.tsx';
import { UsageTable } from './UsageTable.tsx';
import {
  GROUPINGS,
  type Grouping,
  groupingOf,
  originOf,
  type UsageFilters,
  usageQuery,
} from './usageQuery.ts';
import { type FilterChanges, useUrlFilters } from './useUrlFilters.ts';
import './usage.css';

const NAMES = [...SCOPE, 'by', 'days', 'from', 'to', 'bill'] as const;
const TABS = Object.entries(GROUPINGS).map(([name, title]) => ({ name: name as Grouping, title }));
const PANEL = 'usage-groups';
const CUSTOM = 'custom';
const RANGES = [
  ['1', 'Today'],
  ['7', 'Last 7 days'],
  ['', 'Last 30 days'],
  ['90', 'Last 90 days'],
  ['365', 'Last 365 days'],
  [CUSTOM, 'Custom'],
] as const;

/** Shows resource usage and its cost in a range of days. */
export function UsagePage() {
  const [{ bill, ...filters }, change] = useUrlFilters(NAMES);
  const [editingPrice, setEditingPrice] = useState(false);
  const query = usageQuery(filters, Date.now());
  const { data, error, isPending } = useQuery({
    queryKey: ['usage', query],
    queryFn: async () => ({ filters, usage: await loadUsage(query) }),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  const usage = data?.usage;
  const by = groupingOf(filters);
  // A grouping by object and a filter on another origin exclude each other; the later choice wins.
  const groupBy = (next: Grouping) =>
    change({
      by: next,
      ...(originOf(next) && originOf(next) !== filters.origin && { origin: '', name: '' }),
    });
  return (
    <>
      <ComputeHeader tab="Usage">
        {usage?.allUsers && (
          <button type="button" className="btn" onClick={() => setEditingPrice(true)}>
            {usage.price ? `Price: ${priceText(usage.price)} per CPU hour` : 'Set a price'}
          </button>
        )}
        {usage && (
          <a className="btn" href={usageCsvUrl(query)} download>
            <Download size={14} aria-hidden="true" />
            Download CSV
          </a>
        )}
      </ComputeHeader>
      <div className="list-filters">
        <RangeFilter filters={filters} usage={usage} onChange={change} />
        <ScopeFilters
          filters={filters}
          onChange={(changes) =>
            change({
              ...changes,
              ...(changes.origin && originOf(by) && changes.origin !== originOf(by) && { by: '' }),
            })
          }
        />
      </div>
      <div className="page-body scroll usage-page">
        {error && <ErrorNote error={error} />}
        {isPending && <Loading label="Loading usage" />}
        {data && (
          <>
            <BudgetWarnings />
            <UsageSummary {...data} />
            <UsageChart usage={data.usage} />
            <section className="card" aria-label="Breakdown">
              <div className="usage-tabs">
                <Tabs label="Group by" tabs={TABS} selected={by} panel={PANEL} onSelect={groupBy} />
              </div>
              <UsageTable id={PANEL} {...data} />
            </section>
            {/* The bill is not recorded by dashboard, notebook or report. */}
            {!data.filters.name && (
              <BillCard {...data} grouping={bill} onGroup={(next) => change({ bill: next })} />
            )}
            <BudgetsCard usage={data.usage} />
          </>
        )}
      </div>
      {editingPrice && <PriceDialog price={usage?.price} onClose={() => setEditingPrice(false)} />}
    </>
  );
}

interface RangeFilterProps {
  filters: UsageFilters;
  usage: Usage | undefined;
  onChange: (changes: FilterChanges<'days' | 'from' | 'to'>) => void;
}

function RangeFilter({ filters, usage, onChange }: RangeFilterProps) {
  const custom = Boolean(filters.from ?? filters.to);
  const day = (name: 'from' | 'to', label: string) => (
    <label className="list-filter">
      <span>{label}</span>
      <input
        type="date"
        className="field"
        max="9999-12-31"
        defaultValue={filters[name]}
        onChange={(event) => event.target.value && onChange({ [name]: event.target.value })}
      />
    </label>
  );
  return (
    <>
      <FilterSelect
        label="Range"
        value={custom ? CUSTOM : filters.days}
        options={[...RANGES]}
        onChange={(days) =>
          onChange(
            days === CUSTOM ? { days: '', from: usage?.from, to: usage?.to } : { days, from: '', to: '' },
          )
        }
      />
      {custom && day('from', 'From')}
      {custom && day('to', 'To')}
    </>
  );
}
