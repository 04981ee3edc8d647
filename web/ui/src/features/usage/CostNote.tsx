import { Link } from 'wouter';
import type { Dashboard } from '../../api/types.ts';
import { exact } from '../../ui/format.ts';
import { costText, cpuText, originName } from './cost.ts';

interface CostNoteProps {
  kind: 'dashboard' | 'report';
  slug: string;
  /** Absent unless the user may edit the object. */
  cost: NonNullable<Dashboard['status']>['cost'] | undefined;
}

/** Shows the cost in the status of a dashboard or report, as a link to its usage. */
export function CostNote({ kind, slug, cost }: CostNoteProps) {
  if (!cost) return null;
  const search = new URLSearchParams({ origin: kind.toUpperCase(), name: originName(slug) });
  return (
    <Link href={`/usage?${search}`} title={`${exact(cost.queries ?? 0)} queries by all users`}>
      {cpuText(cost.cpuSeconds ?? 0)} CPU
      {cost.amount != null && cost.currency && ` · ${costText(cost.amount, cost.currency)}`} in {cost.days}{' '}
      days
    </Link>
  );
}
