import { useQuery } from '@tanstack/react-query';
import { type Compute, loadHealth } from '../../api/activity.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { duration, exact } from '../../ui/format.ts';
import { Panel } from './Panel.tsx';

const REFETCH_MILLIS = 10_000;

/** The components that the status endpoint of a web server does not check. */
function remoteComponents({ gateways, standalone, jobs }: Compute) {
  const oldest = jobs?.waiting ? `, the oldest for ${duration(jobs.oldestMillis)}` : '';
  return [
    {
      name: 'gateway',
      ready: gateways > 0,
      detail: standalone ? 'in the server process' : `${gateways} responding`,
    },
    ...(jobs
      ? [
          {
            name: 'job queue',
            ready: true,
            detail: `${exact(jobs.running)} running, ${exact(jobs.waiting)} waiting${oldest}`,
          },
        ]
      : []),
  ];
}

/** Lists the warehouse's components with the result of their health checks. */
export function Health({ compute }: { compute: Compute | undefined }) {
  const { data, error } = useQuery({
    queryKey: ['compute', 'health'],
    queryFn: loadHealth,
    refetchInterval: REFETCH_MILLIS,
  });
  const components = [...(data?.parts ?? []), ...(compute ? remoteComponents(compute) : [])];
  return (
    <Panel title="Health">
      {error && <ErrorNote error={error} />}
      <table className="t roomy">
        <thead>
          <tr>
            <th>Component</th>
            <th>State</th>
            <th className="health-detail">Detail</th>
          </tr>
        </thead>
        <tbody>
          {components.map(({ name, ready, detail }) => (
            <tr key={name}>
              <td>{name}</td>
              <td>
                <span className={`tag ${ready ? 'ok' : 'bad'}`}>{ready ? 'Ready' : 'Not ready'}</span>
              </td>
              <td className="t2 wrapping">{detail}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
