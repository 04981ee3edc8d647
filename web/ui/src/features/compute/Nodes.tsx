import type { ClusterNode, ClusterOverview } from '../../api/activity.ts';
import { bytes, dateTime, exact, percent } from '../../ui/format.ts';
import { Panel, Unmeasured } from './Panel.tsx';

/** Lists the nodes of a DuckDB cluster with their caches. */
export function Nodes({ cluster: { nodes }, standalone }: { cluster: ClusterOverview; standalone: boolean }) {
  return (
    <Panel title="Nodes" subtitle={standalone ? 'all DuckDB clusters share the server process' : undefined}>
      {nodes.length === 0 ? (
        <p className="note mut">No node is running.</p>
      ) : (
        <table className="t roomy">
          <thead>
            <tr>
              <th>Node</th>
              <th>State</th>
              <th className="r">Running</th>
              <th className="r">File cache</th>
              <th className="r">File cache hits</th>
              <th className="r">Hot tier</th>
              {!standalone && <th className="r">Joined</th>}
            </tr>
          </thead>
          <tbody>
            {nodes.map((node) => (
              <tr key={node.id}>
                <td className="mono">{node.id}</td>
                <td>
                  <span className={`tag ${node.accepting ? 'ok' : 'accent'}`}>
                    {node.accepting ? 'Ready' : 'Draining'}
                  </span>
                </td>
                <td className="r">{exact(node.running)}</td>
                <CacheCells cache={node.cache} />
                {!standalone && (
                  <td className="r">{node.sinceEpochMillis ? dateTime(node.sinceEpochMillis) : ''}</td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </Panel>
  );
}

function CacheCells({ cache }: { cache: ClusterNode['cache'] }) {
  if (!cache) {
    return (
      <td className="r mut" colSpan={3}>
        Not reported by this release
      </td>
    );
  }
  const lookups = cache.fileHits + cache.fileMisses;
  return (
    <>
      <td className="r">
        {cache.fileCapacityBytes === 0 ? (
          <span className="mut">None; the data is local</span>
        ) : (
          `${bytes(cache.fileBytes)} of ${bytes(cache.fileCapacityBytes)}`
        )}
      </td>
      <td className="r">
        {lookups === 0 ? (
          <Unmeasured reason="No reads through the file cache" />
        ) : (
          percent(cache.fileHits / lookups)
        )}
      </td>
      <td className="r">
        {bytes(cache.hotBytes)}, {exact(cache.hotTables)} {cache.hotTables === 1 ? 'table' : 'tables'}
      </td>
    </>
  );
}
