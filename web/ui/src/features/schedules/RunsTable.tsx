import type { ReactNode } from 'react';
import { dateTime, duration, zone } from '../../ui/format.ts';
import './schedules.css';

export interface RunRow {
  job: string;
  startedEpochMillis: number;
  endedEpochMillis: number;
  state: ReactNode;
  details: string;
}

/** The recent runs of a report or notebook. */
export function RunsTable({ runs }: { runs: RunRow[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="scroll" tabIndex={0} aria-label="Run history">
      <table className="t roomy">
        <thead>
          <tr>
            <th title={`Times in ${zone()}`}>Started</th>
            <th>State</th>
            <th className="r">Duration</th>
            <th>Details</th>
          </tr>
        </thead>
        <tbody>
          {runs.map((run) => (
            <tr key={run.job}>
              <td className="tn">{dateTime(run.startedEpochMillis)}</td>
              <td>{run.state}</td>
              <td className="r">{duration(run.endedEpochMillis - run.startedEpochMillis)}</td>
              <td className="run-details">{run.details}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
