import type { QueryStats } from '../../api/types.ts';
import { bytes, duration, exact } from '../../ui/format.ts';

/** Lists the stages of a query on a Trino cluster, with the number of nodes that ran each stage. */
export function Stages({ stages }: { stages: NonNullable<QueryStats['stages']> }) {
  if (stages.length === 0) return null;
  // All counts are zero for a user with a row filter.
  const counted = stages.some((stage) => stage.rowsRead > 0);
  return (
    <table className="t stages" aria-label="Stages">
      <thead>
        <tr>
          <th title="Stage 0 returns the result">Stage</th>
          <th className="r">Nodes</th>
          {counted && <th className="r">Rows</th>}
          {counted && <th className="r">Input</th>}
          <th className="r">CPU</th>
        </tr>
      </thead>
      <tbody>
        {stages.map((stage) => (
          <tr key={stage.id}>
            <td className="tn">{stage.id}</td>
            <td className="r" title={`${exact(stage.splits)} splits`}>
              {stage.nodes}
            </td>
            {counted && <td className="r">{exact(stage.rowsRead)}</td>}
            {counted && <td className="r">{bytes(stage.bytesRead)}</td>}
            <td className="r">{duration(stage.cpuMicros / 1000)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
