import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'wouter';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { cacheSavedDashboard, createDashboard } from '../dashboard-model/save.ts';
import { warehouseName } from '../resources/create.ts';
import { readArchive } from './archive.ts';
import './superset.css';
import type { Converted } from './convert.ts';
import { differenceSections, droppedSettingSections, type ImportReport } from './report.ts';
import { convertAndValidate } from './validate.ts';

async function read(file: File, signal: AbortSignal): Promise<Converted[]> {
  const archive = readArchive(new Uint8Array(await file.arrayBuffer()));
  const warehouse = await warehouseName();
  const all: Converted[] = [];
  for (const dashboard of archive.dashboards)
    all.push(await convertAndValidate(archive, dashboard, warehouse, signal));
  return all;
}

/** The dashboards of a Superset export, each with its import report and a button that saves it. */
export function SupersetDialog({ file, onClose }: { file: File; onClose: () => void }) {
  const found = useQuery({
    queryKey: ['superset', file.name, file.lastModified, file.size],
    queryFn: ({ signal }) => read(file, signal),
    retry: false,
    gcTime: 0,
  });
  return (
    <Dialog label="Import from Superset" className="wide-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">Import from Superset</h2>
      </div>
      <div className="import-list">
        {found.error && <ErrorNote error={found.error} />}
        {found.isPending && <Loading label="Reading the archive and validating its charts" />}
        {found.data?.map((converted, i) => (
          <OneDashboard key={i} converted={converted} />
        ))}
      </div>
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

function OneDashboard({ converted: { spec, report } }: { converted: Converted }) {
  const client = useQueryClient();
  const [slug, setSlug] = useState<string | null>(null);
  const save = useMutation({
    mutationFn: () => createDashboard(spec),
    onSuccess: (response) => {
      cacheSavedDashboard(client, response);
      setSlug(response.slug);
    },
  });
  const count = (status: string) => report.charts.filter((chart) => chart.status === status).length;
  const counts = [
    `${report.charts.length} ${report.charts.length === 1 ? 'chart' : 'charts'}: ${count('exact')} translated`,
    count('changed') > 0 && `${count('changed')} changed`,
    count('skipped') > 0 && `${count('skipped')} not imported`,
  ];
  return (
    <section aria-label={spec.title}>
      <div className="row">
        <b className="ell grow">{spec.title}</b>
        <span className="mut">{counts.filter(Boolean).join(', ')}</span>
        {slug ? (
          <Link className="btn" href={`/d/${encodeURIComponent(slug)}`}>
            Open
          </Link>
        ) : (
          <button
            type="button"
            className="btn primary"
            disabled={spec.charts.length === 0 || save.isPending}
            onClick={() => save.mutate()}
          >
            Import
          </button>
        )}
      </div>
      {save.error && <ErrorNote error={save.error} />}
      <ReportLists report={report} />
    </section>
  );
}

function ReportLists({ report }: { report: ImportReport }) {
  const list = (title: string, lines: string[]) => (
    <ul aria-label={title}>
      {lines.map((line, i) => (
        <li key={i}>{line}</li>
      ))}
    </ul>
  );
  return (
    <>
      {differenceSections(report).map(({ title, lines }) => (
        <div key={title}>
          <p>{title}</p>
          {list(title, lines)}
        </div>
      ))}
      {droppedSettingSections(report).map(({ title, lines }) => (
        <details key={title}>
          <summary>{title}</summary>
          {list(title, lines)}
        </details>
      ))}
    </>
  );
}
