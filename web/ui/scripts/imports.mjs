// Checks the layers of src: api < ui < features < app. A layer imports only from lower layers, features do not
// import each other in cycles, and only api opens network connections. Tests are exempt.
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pathToFileURL } from 'node:url';

const LAYERS = ['api', 'ui', 'features', 'app'];
/** Static, dynamic, type-only and CSS imports of a relative path. */
const IMPORT = /\b(?:from|import)\s*\(?\s*'(\.[^']*)'/g;
const NETWORK = /\b(fetch|sendBeacon)\(|\bnew (XMLHttpRequest|EventSource|WebSocket)\b/;

/** Returns the rank of a file's layer. Entry points directly under src rank above all layers. */
function rankOf(path) {
  const rank = LAYERS.indexOf(path.split('/')[0]);
  return rank < 0 ? LAYERS.length : rank;
}

const featureOf = (path) => /^features\/([^/]+)\//.exec(path)?.[1];

/** Returns a cycle as a path that starts and ends at the same node; undefined if the graph has none. */
function findCycle(graph) {
  const acyclic = new Set();
  const visit = (node, path) => {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node];
    if (acyclic.has(node)) return undefined;
    for (const next of graph.get(node)?.keys() ?? []) {
      const cycle = visit(next, [...path, node]);
      if (cycle) return cycle;
    }
    acyclic.add(node);
    return undefined;
  };
  return [...graph.keys()].map((node) => visit(node, [])).find(Boolean);
}

/** Returns a message for each violation. `sources` maps paths relative to src to file contents. */
export function checkImports(sources) {
  const violations = [];
  // feature -> imported feature -> one import that causes the dependency
  const graph = new Map();
  for (const [path, text] of Object.entries(sources)) {
    if (!path.startsWith('api/') && NETWORK.test(text)) {
      violations.push(`${path} opens a network connection. Move the call to src/api.`);
    }
    for (const [, specifier] of text.matchAll(IMPORT)) {
      const target = posix.join(posix.dirname(path), specifier);
      if (rankOf(target) > rankOf(path))
        violations.push(`${path} imports ${target}, which is in a higher layer.`);
      const [from, to] = [featureOf(path), featureOf(target)];
      if (from && to && from !== to) {
        graph.set(from, (graph.get(from) ?? new Map()).set(to, `${path} imports ${target}`));
      }
    }
  }
  const cycle = findCycle(graph);
  if (cycle) {
    const imports = cycle.slice(1).map((to, i) => `\n  ${graph.get(cycle[i]).get(to)}`);
    violations.push(
      `Features import each other in a cycle: ${cycle.join(' -> ')}. Move the shared code to a lower feature.${imports.join('')}`,
    );
  }
  return violations;
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const root = `${import.meta.dirname}/../src`;
  const paths = readdirSync(root, { recursive: true }).filter(
    (path) => /\.tsx?$/.test(path) && !path.includes('.test.'),
  );
  const violations = checkImports(
    Object.fromEntries(paths.map((path) => [path, readFileSync(`${root}/${path}`, 'utf8')])),
  );
  for (const violation of violations) console.error(violation);
  process.exitCode = violations.length > 0 ? 1 : 0;
}
