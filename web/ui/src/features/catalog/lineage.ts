import type { LineageConsumer } from '../../api/activity.ts';
import type { Lineage, LineageStep } from '../../api/types.ts';

export const NODE_WIDTH = 208;
export const NODE_HEIGHT = 34;
const GAP_X = 72;
const GAP_Y = 10;
const ROUNDS_MAX = 12;

/** A table or a consumer in the lineage graph; `x` and `y` are its top left corner, in pixels. */
export interface LineageNode {
  name: string;
  consumer: LineageConsumer | undefined;
  x: number;
  y: number;
}

/** An edge from a source table to a target table or a consumer. */
export interface LineageEdge {
  step: Pick<LineageStep, 'source' | 'target' | 'user' | 'epochMillis'>;
  path: string;
}

export interface LineageGraph {
  nodes: LineageNode[];
  edges: LineageEdge[];
  width: number;
  height: number;
}

/** Unlike a table's name, it does not start with a namespace. */
const nameOf = ({ kind, slug }: LineageConsumer) => `.${kind}/${slug}`;

/** Lays out nodes in columns by distance: upstream tables to the left; downstream tables and consumers to the right. */
export function lineageGraph(lineage: Lineage): LineageGraph {
  const levels = levelsOf(lineage);
  const consumers = new Map(lineage.consumers.map((consumer) => [nameOf(consumer), consumer]));
  const reads = [...consumers].flatMap(([target, { tables }]) =>
    tables.map((source) => ({ source, target })),
  );
  for (const { source, target } of reads) {
    levels.set(target, Math.max(levels.get(target) ?? 0, (levels.get(source) ?? 0) + 1));
  }
  const columns = new Map<number, string[]>();
  for (const [name, level] of levels) columns.set(level, [...(columns.get(level) ?? []), name]);
  const first = Math.min(...columns.keys());
  const tallest = Math.max(...[...columns.values()].map((names) => names.length));
  const heightOf = (count: number) => count * (NODE_HEIGHT + GAP_Y) - GAP_Y;
  const height = heightOf(tallest);
  const nodes = new Map<string, LineageNode>();
  for (const [level, names] of columns) {
    const top = (height - heightOf(names.length)) / 2;
    for (const [i, name] of names.sort().entries()) {
      const x = (level - first) * (NODE_WIDTH + GAP_X);
      nodes.set(name, { name, consumer: consumers.get(name), x, y: top + i * (NODE_HEIGHT + GAP_Y) });
    }
  }
  const edges = [...lineage.from, ...lineage.to, ...reads].flatMap((step) => {
    const from = nodes.get(step.source);
    const to = nodes.get(step.target);
    return from && to ? [{ step, path: curve(from, to) }] : [];
  });
  const width = (Math.max(...columns.keys()) - first + 1) * (NODE_WIDTH + GAP_X) - GAP_X;
  return { nodes: [...nodes.values()], edges, width, height };
}

/**
 * Assigns each table a column of the graph, to the left of its downstream tables. The number of passes is
 * bounded, so cyclic lineage terminates too.
 */
function levelsOf(lineage: Lineage): Map<string, number> {
  const levels = new Map<string, number>([[lineage.table, 0]]);
  const place = (name: string, near: string, side: -1 | 1) => {
    const next = (levels.get(near) ?? 0) + side;
    const before = levels.get(name);
    if (name !== lineage.table && (before === undefined || (next - before) * side > 0)) {
      levels.set(name, next);
    }
  };
  const rounds = Math.min(ROUNDS_MAX, lineage.from.length + lineage.to.length);
  for (let round = 0; round < rounds; round++) {
    for (const step of lineage.from) place(step.source, step.target, -1);
    for (const step of lineage.to) place(step.target, step.source, 1);
  }
  return levels;
}

function curve(from: LineageNode, to: LineageNode): string {
  const startX = from.x + NODE_WIDTH;
  const startY = from.y + NODE_HEIGHT / 2;
  const endY = to.y + NODE_HEIGHT / 2;
  const bend = GAP_X / 2;
  return `M${startX},${startY} C${startX + bend},${startY} ${to.x - bend},${endY} ${to.x},${endY}`;
}

/** The upstream and downstream columns of one column, each as `table.column`. */
export interface ColumnLineage {
  column: string;
  from: string[];
  to: string[];
}

/** Returns the lineage of each column that has any, in table order. */
export function columnLineage(lineage: Lineage, order: string[]): ColumnLineage[] {
  const found = new Map(order.map((column) => [column, { column, from: [], to: [] } as ColumnLineage]));
  for (const step of lineage.from.filter((item) => item.target === lineage.table)) {
    for (const each of step.columns ?? []) {
      found.get(each.column)?.from.push(...each.from.map((name) => `${step.source}.${name}`));
    }
  }
  for (const step of lineage.to.filter((item) => item.source === lineage.table)) {
    for (const each of step.columns ?? []) {
      for (const name of each.from) found.get(name)?.to.push(`${step.target}.${each.column}`);
    }
  }
  return [...found.values()].filter((item) => item.from.length > 0 || item.to.length > 0);
}

/** Returns the adjacent tables for which column-level lineage is unknown. */
export const tablesWithoutColumnLineage = (lineage: Lineage): string[] => [
  ...new Set(
    [...lineage.from, ...lineage.to]
      .filter((step) => step.distance === 1 && !step.columns)
      .map((step) => (step.target === lineage.table ? step.source : step.target)),
  ),
];
