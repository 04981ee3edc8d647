import { type UseMutationResult, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { saveReport } from '../../api/index.ts';
import { loadReportFile } from '../../api/reports.ts';
import type { Report, ReportResponse } from '../../api/types.ts';
import { Ellipsis, FileText, Trash2 } from '../../ui/icons.ts';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { Menu } from '../../ui/Menu.tsx';
import { saveFile } from '../../ui/saveFile.ts';
import { useMoveToTrash } from '../trash/useMoveToTrash.ts';
import { ReportForm } from './ReportForm.tsx';
import { SendDialog } from './SendDialog.tsx';
import { FORMATS, reportKey, resourceOf } from './spec.ts';

const YamlDialog = lazyComponent(
  () => import('../resources/YamlDialog.tsx').then((m) => m.YamlDialog<Report>),
  () => null,
);

interface ReportActionsProps {
  report: ReportResponse;
  /** Runs an action, whose error the page shows. */
  action: UseMutationResult<unknown, Error, () => Promise<unknown>>;
}

/** The buttons in the header of a report's page, with their dialogs. */
export function ReportActions({ report, action }: ReportActionsProps) {
  const { slug, resource, editable } = report;
  const { spec, metadata } = resource;
  const isDraft = editable && 'weir.dev/draft-of' in (metadata.annotations ?? {});
  const client = useQueryClient();
  const trash = useMoveToTrash();
  const [, navigate] = useLocation();
  const [open, setOpen] = useState<'edit' | 'send' | null>(null);
  // The version that the YAML was written from, so that a later change causes a conflict.
  const [yaml, setYaml] = useState<ReportResponse | null>(null);
  const close = () => setOpen(null);
  const store = async (next: Report['spec'], version: number) => {
    client.setQueryData(reportKey(slug), await saveReport(slug, resourceOf(metadata, next), version));
    void client.invalidateQueries({ queryKey: ['reports'] });
  };
  const preview = async () =>
    saveFile(`${metadata.name}.${FORMATS[spec.format ?? 'Pdf'].extension}`, await loadReportFile(slug), '');
  const icon = (Icon: typeof Trash2) => <Icon size={14} aria-hidden="true" />;
  return (
    <>
      <button
        type="button"
        className="btn"
        title="Download the file that you would receive"
        disabled={action.isPending}
        onClick={() => action.mutate(preview)}
      >
        Preview
      </button>
      {editable && (
        <>
          <button
            type="button"
            className="btn"
            disabled={action.isPending || isDraft}
            onClick={() => action.mutate(() => store({ ...spec, suspend: !spec.suspend }, report.version))}
          >
            {spec.suspend ? 'Resume' : 'Pause'}
          </button>
          <button type="button" className="btn" onClick={() => setOpen('edit')}>
            Edit
          </button>
        </>
      )}
      <Menu
        label="Report menu"
        button={<Ellipsis size={16} aria-hidden="true" />}
        buttonClass="btn ghost icon"
        items={[
          { label: 'YAML', icon: icon(FileText), run: () => setYaml(report) },
          ...(editable
            ? [
                {
                  label: 'Move to trash',
                  icon: icon(Trash2),
                  run: () => trash({ kind: 'report', slug }, () => navigate('/reports')),
                },
              ]
            : []),
        ]}
      />
      <button type="button" className="btn primary" disabled={isDraft} onClick={() => setOpen('send')}>
        Send now
      </button>
      {open === 'send' && <SendDialog report={report} onClose={close} />}
      {open === 'edit' && (
        <ReportForm
          label={spec.condition ? 'Edit alert' : 'Edit report'}
          initial={{ namespace: metadata.namespace ?? 'default', spec }}
          stored={report}
          onSaved={close}
          onClose={close}
        />
      )}
      {yaml && (
        <YamlDialog
          resource={resourceOf(metadata, yaml.resource.spec)}
          {...(editable && {
            // Storing is the check: an error, including a conflict, is shown beside the user's text.
            edit: { check: (next) => store(next.spec, yaml.version), apply: () => setYaml(null) },
          })}
          onClose={() => setYaml(null)}
        />
      )}
    </>
  );
}
