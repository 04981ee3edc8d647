import type { ComponentProps } from 'react';
import { LOADING_DELAY_MILLIS, PROGRESS_DELAY_MILLIS, useAfter } from '../../ui/Delayed.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { ChartView } from '../charts/ChartView.tsx';
import type { ChartResult } from './chartQuery.ts';
import type { useChartData } from './useChartData.ts';

interface ChartCardBodyProps extends Omit<ComponentProps<typeof ChartView>, 'data'> {
  query: ReturnType<typeof useChartData>;
  result: ChartResult | undefined;
  /** A description of the filters that apply to the chart. */
  filterNames: string;
}

/** The content of a card: its chart, or the reason why there is none. */
export function ChartCardBody({ query, result, filterNames, ...view }: ChartCardBodyProps) {
  const chart = view.spec;
  if (!result && query.error) {
    return chart.type === 'BigNumber' ? (
      <CompactError query={query} />
    ) : (
      <ErrorNote error={query.error} action={<RetryButton query={query} />} />
    );
  }
  if (!result) return <ChartLoading isBigNumber={chart.type === 'BigNumber'} />;
  if (result.data.rows.length === 0) {
    const message = filterNames ? `No rows match ${filterNames}.` : 'The query returned no rows.';
    // A big number has room only for a short message.
    return (
      <p className="note mut" title={message}>
        {chart.type === 'BigNumber' ? 'No rows' : message}
      </p>
    );
  }
  return (
    <>
      <ChartView {...view} data={result.data} />
      {query.error && chart.type !== 'BigNumber' && (
        <div className="stale-note">
          <ErrorNote error={query.error} action={<RetryButton query={query} />} />
        </div>
      )}
    </>
  );
}

/** The error state of a big number card. The card is too small for the message, so a popover shows it. */
function CompactError({ query }: { query: ReturnType<typeof useChartData> }) {
  return (
    <div className="note row">
      <span className="bad">Failed</span>
      <Popover title="Error details" width={320} buttonClass="btn small" button="Why?">
        {() => <ErrorNote error={query.error} action={<RetryButton query={query} />} />}
      </Popover>
    </div>
  );
}

function RetryButton({ query }: { query: ReturnType<typeof useChartData> }) {
  return (
    <button type="button" className="btn small" onClick={() => query.refetch()}>
      Try again
    </button>
  );
}

/** The loading state: blank at first, then a skeleton, then a message. */
function ChartLoading({ isBigNumber }: { isBigNumber: boolean }) {
  const shape = useAfter(true, LOADING_DELAY_MILLIS);
  const showMessage = useAfter(true, PROGRESS_DELAY_MILLIS);
  if (!shape) return null;
  return (
    <div className={isBigNumber ? 'waiting figure' : 'waiting'} role="status" aria-label="Loading">
      <div className="skeleton" />
      {showMessage && !isBigNumber && <span className="sm mut">Running the query</span>}
    </div>
  );
}
