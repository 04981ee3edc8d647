import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useId, useState } from 'react';
import { loadCatalog } from '../../api/index.ts';
import type { NotebookSpec } from '../../api/types.ts';
import { Tabs } from '../../ui/Tabs.tsx';
import { SchemaTree } from '../console/SchemaTree.tsx';
import { textOf } from './notebook.ts';
import { SnippetList } from './Snippets.tsx';

type Panel = 'cells' | 'tables' | 'snippets';

/** Inserts text into the open editor or a new cell (`name`), or always as a cell of its own (`query`). */
type Insert = { name: (text: string) => void; query: (sql: string) => void };

interface SidePanelProps {
  spec: NotebookSpec;
  outline: ReactNode;
  /** Null if the notebook is read-only. */
  insert: Insert | null;
}

/** The outline, the table browser and the snippets. On a narrow screen only the tabs show, until one is chosen. */
export function SidePanel({ spec, outline, insert }: SidePanelProps) {
  const id = useId();
  const [chosen, setChosen] = useState<Panel>(() => (spec.cells.some(textOf) ? 'cells' : 'tables'));
  const [expanded, setExpanded] = useState(false);
  const panel = chosen === 'snippets' && !insert ? 'cells' : chosen;
  return (
    <div className={`notebook-side ${expanded ? 'expanded' : ''}`}>
      <Tabs<Panel>
        label="Side panel"
        panel={id}
        selected={panel}
        tabs={[
          { name: 'cells', title: 'Cells' },
          { name: 'tables', title: 'Tables' },
          ...(insert ? [{ name: 'snippets' as const, title: 'Snippets' }] : []),
        ]}
        onSelect={(next) => {
          setExpanded(next !== panel || !expanded);
          setChosen(next);
        }}
      />
      <div id={id} className="side-panel" role="tabpanel" aria-label={panel}>
        {panel === 'cells' && outline}
        {panel === 'tables' && <Tables namespace={spec.namespace} insert={insert} />}
        {panel === 'snippets' && insert && <SnippetList onInsert={insert.name} />}
      </div>
    </div>
  );
}

function Tables({ namespace, insert }: { namespace: string | undefined; insert: Insert | null }) {
  const catalog = useQuery({ queryKey: ['catalog'], queryFn: loadCatalog });
  return <SchemaTree catalog={catalog.data} error={catalog.error} namespace={namespace} insert={insert} />;
}
