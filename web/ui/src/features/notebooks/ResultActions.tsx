import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { exportFileUrl, exportQuery } from '../../api/index.ts';
import { loadCellStatement } from '../../api/notebooks.ts';
import type { ChartSpec, ExportFormat, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Download, LayoutDashboard } from '../../ui/icons.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { withCellsFor } from './results.ts';

const AddToDashboard = lazyComponent(
  () => import('./AddToDashboard.tsx').then((m) => m.AddToDashboard),
  () => null,
);

const FORMATS: { label: string; format: ExportFormat }[] = [
  { label: 'CSV', format: 'CSV' },
  { label: 'Excel', format: 'XLSX' },
  { label: 'Parquet', format: 'PARQUET' },
];

interface ResultActionsProps {
  slug: string;
  /** The notebook with the current parameter values. */
  spec: NotebookSpec;
  /** A query cell or a chart cell. */
  cell: NotebookCell;
}

/** Downloads all rows of a cell's query, or copies the cell to a dashboard. */
export function ResultActions({ slug, spec, cell }: ResultActionsProps) {
  const [adding, setAdding] = useState(false);
  const { query = cell.name, ...appearance } = cell.chart ?? { query: cell.name, type: 'Table' as const };
  const chart: ChartSpec = { ...appearance, name: cell.name, title: cell.chart?.title || cell.name };
  const loadStatement = () => loadCellStatement(slug, query, withCellsFor(slug, spec, query));
  const download = useMutation({
    mutationFn: async (format: ExportFormat) => {
      const job = await exportQuery({
        sql: (await loadStatement()).sql,
        format,
        name: chart.title,
        namespace: spec.namespace ?? null,
        cluster: spec.computeClusterRef?.name ?? null,
      });
      Object.assign(document.createElement('a'), { href: exportFileUrl(job.id), download: '' }).click();
    },
  });
  return (
    <>
      {download.isPending && (
        <span className="tag" role="status">
          exporting
        </span>
      )}
      <Menu
        label={`Download or reuse ${cell.name}`}
        button={<Download size={14} aria-hidden="true" />}
        buttonClass="btn ghost small icon"
        items={[
          ...FORMATS.map(({ label, format }) => ({
            label: `Download as ${label}`,
            icon: <Download size={14} aria-hidden="true" />,
            run: () => download.mutate(format),
          })),
          {
            label: 'Add to dashboard',
            icon: <LayoutDashboard size={14} aria-hidden="true" />,
            run: () => setAdding(true),
          },
        ]}
      />
      {download.error && (
        <Dialog label="Download failed" className="confirm" onClose={download.reset}>
          <h2>Download failed</h2>
          <ErrorNote error={download.error} />
          <button type="button" className="btn" onClick={download.reset}>
            Close
          </button>
        </Dialog>
      )}
      {adding && (
        <AddToDashboard
          notebook={spec}
          chart={chart}
          loadStatement={loadStatement}
          onClose={() => setAdding(false)}
        />
      )}
    </>
  );
}
