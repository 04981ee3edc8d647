import type { SourceFields } from '../../api/structured.ts';
import type { Catalog, CatalogTable } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import {
  ChartColumn,
  Clock,
  Eye,
  Folder,
  Hash,
  Key,
  Table,
  ToggleLeft,
  Type,
  Waypoints,
} from '../../ui/icons.ts';
import { quoteIdentifier, stringLiteral } from '../../ui/sql.ts';

/** The row limit of an inserted query. */
const ROWS_SHOWN = 100;
/** The ID of the group of models. A namespace's ID is its name, which cannot be empty. */
export const MODELS = '';

const KIND_ICONS = { number: Hash, time: Clock, text: Type, boolean: ToggleLeft, other: Type };

/** One row of the schema tree. */
export interface TreeNode {
  id: string;
  depth: number;
  label: string;
  detail: string;
  icon: typeof Table;
  /** Whether the node is expanded; null for a leaf. */
  open: boolean | null;
  /** The text that a double click or Enter inserts into the editor. */
  inserts: string;
  /** A query of the table or model. */
  query?: string;
  /** The table or model, which may be certified. */
  subject?: { kind: 'table' | 'model'; slug: string };
  description?: string | null | undefined;
}

/**
 * Returns the visible nodes: those under expanded parents or, during a search, the matches and their parents.
 */
export function visibleNodes(
  catalog: Catalog,
  open: ReadonlySet<string>,
  search: string,
  home = 'default',
): TreeNode[] {
  const wanted = search.trim().toLowerCase();
  const has = (text: string) => text.toLowerCase().includes(wanted);
  const nodes: TreeNode[] = [];
  for (const ns of catalog.namespaces) {
    const tables = ns.tables.filter((t) => has(`${ns.name}.${t.name}`) || t.columns.some((c) => has(c.name)));
    if (wanted && tables.length === 0) continue;
    const nsOpen = wanted !== '' || !open.has(`-${ns.name}`);
    nodes.push({
      id: ns.name,
      depth: 0,
      label: ns.name,
      detail: String(ns.tables.length),
      icon: Folder,
      open: nsOpen,
      inserts: quoteIdentifier(ns.name),
    });
    if (!nsOpen) continue;
    for (const table of tables) nodes.push(...tableNodes(ns.name, table, open, wanted, home));
  }
  return nodes;
}

function tableNodes(
  namespace: string,
  table: CatalogTable,
  open: ReadonlySet<string>,
  wanted: string,
  home: string,
): TreeNode[] {
  const id = `${namespace}.${table.name}`;
  const name = [...(namespace === home ? [] : [namespace]), table.name].map(quoteIdentifier).join('.');
  const selected = table.columns.map((column) => quoteIdentifier(column.name)).join(', ') || '*';
  const byColumn = wanted !== '' && !id.toLowerCase().includes(wanted);
  const isOpen = open.has(id) || byColumn;
  const columns = isOpen
    ? table.columns.filter((c) => !byColumn || c.name.toLowerCase().includes(wanted))
    : [];
  return [
    {
      id,
      depth: 1,
      label: table.name,
      detail: table.kind === 'VIEW' ? 'view' : '',
      icon: table.kind === 'VIEW' ? Eye : Table,
      open: isOpen,
      inserts: name,
      query: `SELECT ${selected}\nFROM ${name}\nLIMIT ${ROWS_SHOWN}`,
      subject: { kind: 'table', slug: id },
      description: table.doc,
    },
    ...columns.map((column) => ({
      id: `${id}.${column.name}`,
      depth: 2,
      label: column.name,
      detail: column.type.toLowerCase(),
      icon: column.key ? Key : KIND_ICONS[typeKind(column.type)],
      open: null,
      inserts: quoteIdentifier(column.name),
      description: column.doc,
    })),
  ];
}

/** A model with its fields, once they are loaded. */
export interface TreeModel {
  slug: string;
  title: string;
  source: SourceFields | undefined;
}

export const modelId = (slug: string) => `${MODELS}.${slug}`;

/** Returns the query of a model's measures, or of its rows if it has none. */
export function modelQuery({ slug, source }: TreeModel): string {
  const from = `FROM MODEL(${stringLiteral(slug)})`;
  const measures = (source?.measures ?? []).map(({ name }) => `MEASURE(${quoteIdentifier(name)})`);
  return measures.length > 0
    ? `SELECT ${measures.join(', ')}\n${from}\nGROUP BY ALL`
    : `SELECT *\n${from}\nLIMIT ${ROWS_SHOWN}`;
}

function nodesOfModel(model: TreeModel, open: ReadonlySet<string>, wanted: string): TreeNode[] {
  const { slug, title, source } = model;
  const id = modelId(slug);
  const leaf = { depth: 2, open: null };
  const members: TreeNode[] = [
    ...(source?.measures ?? []).map(({ name, description }) => ({
      ...leaf,
      id: `${id}:${name}`,
      label: name,
      detail: 'measure',
      description,
      icon: ChartColumn,
      inserts: `MEASURE(${quoteIdentifier(name)})`,
    })),
    ...(source?.fields ?? []).map(({ name, type, description }) => ({
      ...leaf,
      id: `${id}.${name}`,
      label: name,
      detail: type.toLowerCase(),
      description,
      icon: KIND_ICONS[typeKind(type)],
      inserts: quoteIdentifier(name),
    })),
  ];
  const byMember = !`${slug}\n${title}`.toLowerCase().includes(wanted);
  const shown = members.filter(({ label }) => !byMember || label.toLowerCase().includes(wanted));
  if (byMember && shown.length === 0) return [];
  const isOpen = open.has(id) || byMember;
  const inserts = `MODEL(${stringLiteral(slug)})`;
  const own = { id, depth: 1, label: title, detail: '', icon: Waypoints, open: isOpen, inserts };
  return [{ ...own, query: modelQuery(model), subject: { kind: 'model', slug } }, ...(isOpen ? shown : [])];
}

/** Like `visibleNodes`, for the group of models. */
export function modelNodes(models: TreeModel[], open: ReadonlySet<string>, search: string): TreeNode[] {
  const wanted = search.trim().toLowerCase();
  const nodes = models.flatMap((model) => nodesOfModel(model, open, wanted));
  if (nodes.length === 0) return [];
  const isOpen = wanted !== '' || !open.has(`-${MODELS}`);
  const detail = String(models.length);
  const group = { id: MODELS, depth: 0, label: 'Models', detail, icon: Folder, open: isOpen, inserts: '' };
  return [group, ...(isOpen ? nodes : [])];
}
