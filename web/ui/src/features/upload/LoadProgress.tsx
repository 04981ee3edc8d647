import { useState } from 'react';
import { bytes } from '../../ui/format.ts';
import { progressAnnouncement, progressLabels } from '../queries/progress.ts';
import type { Progress } from './load.ts';

interface LoadProgressProps {
  size: number;
  progress: Progress;
  onCancel: () => void;
}

/** Shows the progress of the upload, then of the load into the table. */
export function LoadProgress({ size, progress, onCancel }: LoadProgressProps) {
  const [startedAt] = useState(Date.now);
  const sending = 'sent' in progress;
  const percent = sending ? (100 * progress.sent) / Math.max(size, 1) : progress.status.stats.percent;
  const labels = sending
    ? [`Uploading ${Math.floor(percent)}%`, `${bytes(progress.sent)} of ${bytes(size)}`]
    : ['Loading', ...progressLabels(progress.status, Date.now() - startedAt)];
  return (
    <div className="load-progress">
      <span className="sr" role="status">
        {sending
          ? `Uploading, ${Math.floor(percent / 25) * 25}% done`
          : `Loading, ${progressAnnouncement(progress.status)}`}
      </span>
      <span className="tn ell grow" aria-hidden="true">
        {labels.join(' · ')}
      </span>
      <button type="button" className="btn small danger" onClick={onCancel}>
        Cancel
      </button>
      <div
        className={`prog ${percent < 0 ? 'unknown' : ''}`}
        role="progressbar"
        aria-label="Load progress"
        aria-valuemin={0}
        aria-valuemax={100}
        aria-valuenow={percent < 0 ? undefined : Math.round(percent)}
      >
        <i style={percent < 0 ? undefined : { width: `${percent}%` }} />
      </div>
    </div>
  );
}
