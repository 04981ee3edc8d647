import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { WeirError } from '../../api/client.ts';
import { listReports, loadReport, saveReport } from '../../api/index.ts';
import type { ReportSpec } from '../../api/reports.ts';
import type { ReportResponse } from '../../api/types.ts';
import { createUnique } from '../resources/create.ts';
import { metadataOf, nameFrom } from '../resources/names.ts';
import { slugOf } from './source.ts';
import { changedFields, rebase, reportKey, resourceOf } from './spec.ts';

async function create(namespace: string, spec: ReportSpec): Promise<ReportResponse> {
  const taken = (await listReports()).map(({ slug }) => metadataOf(slug).name);
  return createUnique(nameFrom(spec.title, 'report'), taken, (name) =>
    saveReport(slugOf(namespace, name), resourceOf({ name, namespace }, spec), 0),
  );
}

/**
 * Creates a report, or updates the version that was `stored` when editing began. After a conflict,
 * `conflict` lists the other user's changes, and the next save applies this user's changes on top of them.
 */
export function useSaveReport(stored: ReportResponse | undefined, onSaved: (saved: ReportResponse) => void) {
  const client = useQueryClient();
  const [base] = useState(stored);
  const [newer, setNewer] = useState<ReportResponse>();
  const save = useMutation({
    mutationFn: async ({ namespace, spec }: { namespace: string; spec: ReportSpec }) => {
      if (!base) return create(namespace, spec);
      const { slug, resource, version } = newer ?? base;
      const next = rebase(base.resource.spec, spec, resource.spec);
      try {
        return await saveReport(slug, resourceOf(resource.metadata, next), version);
      } catch (error) {
        if (!(error instanceof WeirError) || error.code !== 'COMMIT_CONFLICT') throw error;
        const latest = await loadReport(slug);
        if (!latest.editable)
          throw new Error('A file, Git or kubectl now manages this report. Edit it there.');
        setNewer(latest);
        return null;
      }
    },
    onSuccess: (saved) => {
      if (!saved) return;
      client.setQueryData(reportKey(saved.slug), saved);
      for (const key of ['reports', 'subscriptions']) void client.invalidateQueries({ queryKey: [key] });
      onSaved(saved);
    },
  });
  return { save, conflict: base && newer ? changedFields(base.resource.spec, newer.resource.spec) : null };
}
