import type { LayoutItem } from '../../api/types.ts';
import { nameFrom, uniqueName } from '../resources/names.ts';
import { type Fields, fieldsOf, listOf, textOf } from './archive.ts';

export const GRID_COLUMNS = 12;
const TABS_MAX = 20;
const CONTAINERS = ['ROOT', 'GRID', 'ROW', 'COLUMN', 'TABS', 'TAB', 'DIVIDER'];

/** A node of Superset's layout tree that has content: a chart, a text or an unknown component. */
export interface Tile {
  id: string;
  type: string;
  meta: Fields;
  /**
   * The IDs of the tile's ancestors in the layout tree, starting at the root. Superset defines the scope of a
   * filter by such IDs.
   */
  ancestors: string[];
  /** The name of the Weir tab that shows the tile; empty if the dashboard has no tabs. */
  tab: string;
}

interface Node extends Tile {
  children: Node[];
}

/**
 * Converts a Superset height, in units of 8 pixels, to Weir grid rows. A row takes 20 pixels, including a gap
 * of 12.
 */
const rowsOf = (height: number) => Math.max(4, Math.round((height * 8 + 12) / 20));

/** The layout tree of a Superset dashboard. Top-level tabs stay tabs; nested tabs follow one another. */
export class Layout {
  readonly tabs: { name: string; title: string }[] = [];
  readonly tiles: Tile[] = [];
  readonly notes = new Set<string>();
  private readonly visited = new Set<string>();
  private readonly root: Node;

  constructor(private readonly position: Fields) {
    this.root = this.read('ROOT_ID', [], '');
  }

  private read(id: string, ancestors: string[], inherited: string): Node {
    this.visited.add(id);
    const fields = fieldsOf(this.position[id]);
    const type = textOf(fields.type);
    const meta = fieldsOf(fields.meta);
    const tab = type === 'TAB' ? this.tabOf(meta, ancestors, inherited) : inherited;
    const node: Node = { id, type, meta, ancestors, tab, children: [] };
    if (type && !CONTAINERS.includes(type)) this.tiles.push(node);
    for (const child of listOf(fields.children).map(textOf))
      if (!this.visited.has(child)) node.children.push(this.read(child, [...ancestors, id], tab));
    return node;
  }

  private tabOf(meta: Fields, ancestors: string[], inherited: string): string {
    const title = textOf(meta.text) || `Tab ${this.tabs.length + 1}`;
    if (ancestors.length !== 2 || this.tabs.length === TABS_MAX) {
      this.notes.add(`Tab “${title}”: its content follows the preceding content instead of being a tab`);
      return inherited || (this.tabs.at(-1)?.name ?? '');
    }
    const name = uniqueName(
      nameFrom(title, 'tab'),
      this.tabs.map((tab) => tab.name),
    );
    this.tabs.push({ name, title });
    return name;
  }

  /** The grid positions of the imported tiles. `names` maps a tile's id to its chart name. */
  place(names: Map<string, string>): LayoutItem[] {
    const items: LayoutItem[] = [];
    /** Places a node and its descendants, and returns their height. */
    const place = (node: Node, x: number, y: number, width: number): number => {
      const chart = names.get(node.id);
      if (chart !== undefined) {
        const h = node.type === 'HEADER' ? 4 : rowsOf(Number(node.meta.height) || 50);
        items.push({ chart, x, y, w: Math.min(width, GRID_COLUMNS - x), h });
        return h;
      }
      let height = 0;
      let left = x;
      let tab = node.tab;
      for (const child of node.children) {
        if (node.type === 'ROW') {
          const own = Math.min(Number(child.meta.width) || 4, GRID_COLUMNS);
          if (left + own > GRID_COLUMNS) left = x;
          height = Math.max(height, place(child, left, y, own));
          left += own;
          continue;
        }
        if (child.tab !== tab) height = 0;
        tab = child.tab;
        height += place(child, x, y + height, width);
      }
      return height;
    };
    place(this.root, 0, 0, GRID_COLUMNS);
    return items;
  }
}
