import { useLocation } from 'wouter';
import type { DashboardResponse } from '../../api/types.ts';
import { ListFilter } from '../../ui/icons.ts';
import { humanize, inSentence } from '../../ui/labels.ts';
import { exploreUrl } from '../dashboard-model/exploreUrl.ts';
import { useModelAccess } from '../sharing/useModelAccess.ts';
import { dashboardTarget } from './drillTarget.ts';
import { MarkDrill, type OpenMark, type Selection } from './MarkDrill.tsx';
import type { MarkMenuItem } from './MarkMenu.tsx';
import { CROSS_FILTERS_MAX, isSameMark, type Mark, markFields, namesColumn } from './marks.ts';
import { useLinkItems } from './useLinkItems.tsx';
import { requestOf, type View } from './view.ts';

export type { Selection };

interface MarkExplorerProps {
  dashboard: DashboardResponse;
  view: Required<View>;
  selection: Selection;
  /** The description of the dashboard filters that apply to the chart. */
  filterNames: string;
  /** Whether the user is a guest, who may only filter. */
  embedded: boolean;
  /** The action of a chart with a `crossFilter`, which replaces `onCrossFilter`. */
  explicit: { selected: boolean; toggle: () => void } | undefined;
  onCrossFilter: (mark: Mark | undefined) => void;
  onClose: () => void;
}

/** The menu of a mark on a dashboard, and the drills that start from it. */
export function MarkExplorer(props: MarkExplorerProps) {
  const { dashboard, view, selection, embedded, filterNames, onClose } = props;
  const { chart } = selection;
  const [, navigate] = useLocation();
  const noExplore = useModelAccess(dashboard, chart.name);
  const links = useLinkItems(dashboard.slug, view, selection, embedded);
  const { namespace, calendar } = dashboard.resource.spec;
  return (
    <MarkDrill
      noExplore={noExplore}
      selection={selection}
      target={embedded ? null : dashboardTarget(dashboard.slug, chart.name, requestOf(chart, view))}
      analysis={dashboard.marks?.[chart.name]}
      filterNames={filterNames}
      ownItems={(open) => [filterItem(props, open), ...links]}
      onExplore={(explored) => navigate(exploreUrl(explored, namespace, calendar))}
      onClose={onClose}
    />
  );
}

function filterItem(
  { view, selection, explicit, onCrossFilter, onClose }: MarkExplorerProps,
  { mark, noFilter }: OpenMark,
): MarkMenuItem {
  const current = view.crossFilters.find(({ chart }) => chart === selection.chart.name);
  const selected = explicit ? explicit.selected : isSameMark(current?.mark, mark);
  const full = !current && view.crossFilters.length >= CROSS_FILTERS_MAX;
  const partial = selection.mark.dimensions.some(({ column }) => !namesColumn(mark, column));
  return {
    label: selected ? 'Clear this filter' : 'Filter by this',
    icon: <ListFilter size={14} aria-hidden="true" />,
    ...(!explicit && {
      unavailable:
        noFilter ?? (full ? `At most ${CROSS_FILTERS_MAX} charts can filter a dashboard.` : undefined),
      hint: partial
        ? `Only by ${markFields(mark)
            .map((name) => inSentence(humanize(name)))
            .join(' and ')}.`
        : undefined,
    }),
    run: () => {
      if (explicit) explicit.toggle();
      else onCrossFilter(selected ? undefined : mark);
      onClose();
    },
  };
}
