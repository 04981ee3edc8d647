import type { QueryStatus } from '../../api/types.ts';
import { waitReason } from './progress.ts';

const LABELS: Record<QueryStatus['state'], string> = {
  QUEUED: 'queued',
  PLANNING: 'planning',
  RUNNING: 'running',
  SUCCEEDED: 'done',
  FAILED: 'failed',
  CANCELLED: 'cancelled',
};
const TONES: Record<QueryStatus['state'], string> = {
  QUEUED: 'warn',
  PLANNING: 'accent',
  RUNNING: 'accent',
  SUCCEEDED: 'ok',
  FAILED: 'bad',
  CANCELLED: '',
};

/** Shows the state of a query as a colored tag. */
export function StateTag({ query }: { query: QueryStatus }) {
  return (
    <span className={`tag ${TONES[query.state]}`} title={waitReason(query)}>
      {LABELS[query.state]}
    </span>
  );
}
