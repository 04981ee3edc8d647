import { choicesToText } from '../filters/filterText.ts';
import { SubscribeDialog } from '../reports/SubscribeDialog.tsx';
import type { View } from './view.ts';

interface SubscribeProps {
  slug: string;
  /** The chart's name; undefined for the whole dashboard. */
  chart: string | undefined;
  view: Required<View>;
  /** The descriptions of the cross-filters, which a report cannot hold. */
  omitted: string[];
  onClose: () => void;
}

/** Subscribes to a dashboard or one of its charts with the current filter values. */
export function Subscribe({ slug, chart, view, omitted, onClose }: SubscribeProps) {
  const filters = choicesToText(view.filters, view.choices);
  return (
    <SubscribeDialog
      target={{
        kind: 'dashboard',
        slug,
        ...(chart && { chart }),
        filters,
        omitted,
        grain: view.grain ?? undefined,
      }}
      onClose={onClose}
    />
  );
}
