import { useQueries, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Catalog } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChevronDown, ChevronRight, Plus, Terminal } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { modelFieldsRequest, modelsRequest } from '../editor/editorScope.ts';
import { modelId, modelNodes, modelQuery, type TreeNode, visibleNodes } from './schemaNodes.ts';
import './schema.css';

/** A search loads the fields of at most this many models, each with its own request. */
const MODELS_SEARCHED_MAX = 20;

interface SchemaTreeProps {
  catalog: Catalog | undefined;
  error: unknown;
  /** The namespace whose tables need no qualifier. */
  namespace?: string | undefined;
  /** Null if there is nothing to insert into. */
  insert: { name: (text: string) => void; query: (sql: string) => void } | null;
}

/** Returns the models. Their fields are loaded when a model is expanded or the user searches. */
function useModels(open: ReadonlySet<string>, searching: boolean) {
  const models = useQuery(modelsRequest).data ?? [];
  const sources = useQueries({
    queries: models.map(({ slug }, i) => ({
      ...modelFieldsRequest(slug),
      enabled: open.has(modelId(slug)) || (searching && i < MODELS_SEARCHED_MAX),
    })),
  });
  return {
    models: models.map(({ slug, title }, i) => ({ slug, title, source: sources[i]?.data })),
    error: models.map(({ slug }, i) => open.has(modelId(slug)) && sources[i]?.error).find(Boolean),
  };
}

/**
 * A tree of namespaces, tables, models and their columns. Arrow keys navigate; Enter or a double click
 * inserts the name, and Shift+Enter a query.
 */
export function SchemaTree({ catalog, error, namespace, insert }: SchemaTreeProps) {
  const client = useQueryClient();
  const [search, setSearch] = useState('');
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  const [at, setAt] = useState<string | null>(null);
  const { models, error: modelError } = useModels(open, search.trim() !== '');
  const nodes = catalog
    ? [...visibleNodes(catalog, open, search, namespace), ...modelNodes(models, open, search)]
    : [];
  const insertName = ({ inserts }: TreeNode) => inserts && insert?.name(inserts);
  const insertQuery = async ({ id, query }: TreeNode) => {
    const model = models.find(({ slug }) => modelId(slug) === id);
    if (!model) return query && insert?.query(query);
    const source = await client.fetchQuery(modelFieldsRequest(model.slug)).catch(() => undefined);
    return insert?.query(modelQuery({ ...model, source }));
  };
  const current = nodes.find((n) => n.id === at) ?? nodes[0];

  const toggle = (node: TreeNode) => {
    // Namespaces are expanded by default, and tables collapsed.
    const key = node.depth === 0 ? `-${node.id}` : node.id;
    const next = new Set(open);
    if (!next.delete(key)) next.add(key);
    setOpen(next);
  };
  const focus = (node: TreeNode | undefined, tree: HTMLElement) => {
    if (!node) return;
    setAt(node.id);
    tree.querySelector<HTMLElement>(`[data-node="${CSS.escape(node.id)}"]`)?.focus();
  };
  const onKey = (event: React.KeyboardEvent<HTMLElement>) => {
    if (!current) return;
    const i = nodes.indexOf(current);
    const moves: Record<string, () => void> = {
      ArrowDown: () => focus(nodes[i + 1], event.currentTarget),
      ArrowUp: () => focus(nodes[i - 1], event.currentTarget),
      ArrowRight: () => (current.open === false ? toggle(current) : focus(nodes[i + 1], event.currentTarget)),
      ArrowLeft: () =>
        current.open
          ? toggle(current)
          : focus(
              nodes.slice(0, i).findLast((n) => n.depth < current.depth),
              event.currentTarget,
            ),
      Enter: () => void (event.shiftKey ? insertQuery(current) : insertName(current)),
    };
    const move = moves[event.key];
    if (!move) return;
    event.preventDefault();
    move();
  };

  return (
    <aside className="schema" aria-label="Schema browser">
      <input
        className="field schema-find"
        placeholder="Find a table or column"
        aria-label="Find a table or column"
        value={search}
        onChange={(event) => setSearch(event.target.value)}
      />
      {error !== null && <ErrorNote error={error} />}
      {modelError && <ErrorNote error={modelError} />}
      {!catalog && error === null && <Loading />}
      {catalog && nodes.length === 0 && (
        <p className="note mut">{search ? `No matches for “${search}”.` : 'No tables yet.'}</p>
      )}
      {nodes.length > 0 && (
        <div className="scroll grow" role="tree" aria-label="Schema" tabIndex={-1} onKeyDown={onKey}>
          {nodes.map((node) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles key events.
            <div
              key={node.id}
              data-node={node.id}
              className="tree-node"
              role="treeitem"
              aria-level={node.depth + 1}
              aria-expanded={node.open ?? undefined}
              aria-selected={node === current}
              tabIndex={node === current ? 0 : -1}
              style={{ paddingLeft: 8 + node.depth * 14 }}
              title={[node.open === null ? `${node.label} ${node.detail}` : node.inserts, node.description]
                .filter(Boolean)
                .join('\n')}
              onClick={() => {
                setAt(node.id);
                if (node.open !== null) toggle(node);
              }}
              onDoubleClick={() => insertName(node)}
            >
              <span className="twist">
                {node.open !== null &&
                  (node.open ? (
                    <ChevronDown size={12} aria-hidden="true" />
                  ) : (
                    <ChevronRight size={12} aria-hidden="true" />
                  ))}
              </span>
              <node.icon size={14} aria-hidden="true" />
              <span className={`ell ${node.open === null ? 'mono' : ''}`}>{node.label}</span>
              {node.subject && <CertifiedMark {...node.subject} />}
              <span className="detail">{node.detail}</span>
              {insert && node.depth > 0 && (
                <span className="node-actions">
                  <NodeAction label="Insert the name (Enter)" icon={Plus} run={() => insertName(node)} />
                  {node.query && (
                    <NodeAction
                      label="Insert a query (Shift Enter)"
                      icon={Terminal}
                      run={() => void insertQuery(node)}
                    />
                  )}
                </span>
              )}
            </div>
          ))}
        </div>
      )}
    </aside>
  );
}

/** A button for the pointer. Keyboard users have the key that its label names. */
function NodeAction({ label, icon: Icon, run }: { label: string; icon: typeof Plus; run: () => void }) {
  return (
    <button
      type="button"
      className="btn ghost small icon"
      tabIndex={-1}
      aria-label={label}
      title={label}
      onClick={(event) => {
        event.stopPropagation();
        run();
      }}
      onDoubleClick={(event) => event.stopPropagation()}
    >
      <Icon size={14} aria-hidden="true" />
    </button>
  );
}
