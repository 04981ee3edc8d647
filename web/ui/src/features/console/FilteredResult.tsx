import { useDeferredValue, useMemo, useState } from 'react';
import { ResultGrid } from './ResultGrid.tsx';
import { matchingRows, matchSummary } from './resultFilter.ts';
import type { RunResult } from './runs.ts';

/** The result grid with a text filter over the rows that the browser has loaded. */
export function FilteredResult({ result }: { result: RunResult }) {
  const [text, setText] = useState('');
  const wanted = useDeferredValue(text.trim());
  const matches = useMemo(() => (wanted ? matchingRows(result, wanted) : undefined), [result, wanted]);
  const { truncated } = result.status.stats;
  const partial = truncated || result.rows.length < result.rowCount;
  return (
    <>
      <div className="result-filter">
        <input
          className="field"
          type="search"
          placeholder="Filter rows"
          aria-label="Filter rows"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <span className={`sm tn ${partial ? 'warn' : 'mut'}`} role="status">
          {matches && matchSummary(matches.length, result.rows.length, result.rowCount, truncated)}
        </span>
      </div>
      <div className="result-rows">
        <ResultGrid result={result} matches={matches} />
      </div>
    </>
  );
}
