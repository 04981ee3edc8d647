import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'wouter';
import { loadSampleData, removeSampleData } from '../../api/index.ts';
import { Sparkles } from '../../ui/icons.ts';
import { ConfirmDialog } from '../admin/ConfirmDialog.tsx';

/** Reminds an administrator of the sample data while it exists, and removes it. */
export function SampleDataNote() {
  const client = useQueryClient();
  const sample = useQuery({ queryKey: ['sample-data'], queryFn: loadSampleData, staleTime: 0 }).data;
  const [removing, setRemoving] = useState(false);
  if (!sample || (sample.tables.length === 0 && !sample.dashboard && !sample.model)) return null;
  const tables = sample.tables.length > 0 ? `These tables are dropped: ${sample.tables.join(', ')}. ` : '';
  const removal = {
    title: 'Remove the sample data?',
    text: `${tables}The sample dashboard and model move to the trash.`,
    verb: 'Remove',
    run: () => removeSampleData().finally(() => client.invalidateQueries()),
  };
  return (
    <div className="home-sample sm t2">
      <Sparkles size={14} aria-hidden="true" />
      <span>
        This warehouse has generated sample data. <Link href="/?start">Add your own data</Link>
      </span>
      <button type="button" className="btn small" onClick={() => setRemoving(true)}>
        Remove sample data
      </button>
      {removing && <ConfirmDialog change={removal} onClose={() => setRemoving(false)} />}
    </div>
  );
}
