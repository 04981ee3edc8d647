import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { exportFileUrl, exportQuery } from '../../api/index.ts';
import { loadCellStatement } from '../../api/notebooks.ts';
import { structuredApi } from '../../api/structured.ts';
import type { ChartSpec, ExportFormat, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Download, LayoutDashboard } from '../../ui/icons.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { chartSpecOf, queryContextOf } from './cellChart.ts';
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
  const own = cell.chart ?? { query: cell.name, type: 'Table' };
  const drawn = chartSpecOf(cell.name, own);
  const { structuredQuery, ...appearance } = drawn;
  const chart: ChartSpec = { ...appearance, title: own.title || cell.name };
  const statementOf = (name: string) => loadCellStatement(slug, name, withCellsFor(slug, spec, name));
  /** A structured query reads a cell, which a dashboard does not have, so the copy is converted to SQL. */
  const loadCopy = async () => {
    const { sql, parameters } = await statementOf(own.query);
    if (!structuredQuery) return { chart: { ...chart, sql }, parameters };
    const { asSql } = await import('../builder/sqlChart.ts');
    const compiled = await structuredApi.compile({ ...queryContextOf(spec, sql), query: structuredQuery });
    return { chart: { ...chart, ...asSql(drawn, compiled) }, parameters };
  };
  const download = useMutation({
    mutationFn: async (format: ExportFormat) => {
      const { sql, timeZone } = await statementOf(structuredQuery ? cell.name : own.query);
      const job = await exportQuery({
        sql,
        timeZone,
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
          title={chart.title ?? ''}
          isConverted={structuredQuery !== undefined}
          loadCopy={loadCopy}
          onClose={() => setAdding(false)}
        />
      )}
    </>
  );
}
