import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { structuredApi } from '../../api/structured.ts';
import type { ChartData, ChartSpec, DashboardResponse } from '../../api/types.ts';
import { ChartColumn, ListFilter, Table, Waypoints } from '../../ui/icons.ts';
import type { RenderSpec } from '../charts/data.ts';
import type { Position, SelectedMark } from '../charts/mark.ts';
import { exploreUrl } from '../dashboard-model/exploreUrl.ts';
import { DrillDialog, type DrillSource, drillRequest, type LabeledStep } from './DrillDialog.tsx';
import { DrillFields } from './DrillFields.tsx';
import { MarkMenu, type MarkMenuItem } from './MarkMenu.tsx';
import { actionsOf, type MarkActions } from './markActions.ts';
import { describeMark } from './markLabels.ts';
import { CROSS_FILTERS_MAX, isSameMark, type Mark, markColumns, markFields, namesColumn } from './marks.ts';
import { FailureDialog } from './useDownload.tsx';
import { requestOf, type View } from './view.ts';
import './drill.css';

/** A mark that the user has selected on a dashboard. */
export interface Selection {
  chart: ChartSpec;
  data: ChartData;
  mark: SelectedMark;
}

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

/** A mark whose menu is open. */
interface OpenMark extends MarkActions {
  label: string;
  position: Position;
  choosingField?: boolean;
}

function openMark(
  dashboard: DashboardResponse,
  chart: ChartSpec,
  data: ChartData,
  selected: SelectedMark,
): OpenMark {
  const columns = markColumns(dashboard, chart);
  const actions = actionsOf(chart, data, selected, columns, dashboard.marks?.[chart.name]);
  const untraced = selected.dimensions.filter(({ column }) => !namesColumn(actions.mark, column));
  const label = [describeMark(actions.mark, columns), ...untraced.map(({ label }) => label)]
    .filter(Boolean)
    .join(', ');
  return { ...actions, label: label || 'All rows', position: selected.position };
}

/** The settings of a chart that remain valid for the same query with more filters. */
const appearanceOf = ({
  name: _n,
  sql: _s,
  query: _q,
  crossFilter: _c,
  ignoreFilters: _i,
  tab: _t,
  formats: _f,
  ...rest
}: RenderSpec) => rest;

const icon = (Icon: typeof Table) => <Icon size={14} aria-hidden="true" />;

/** The menu of a selected mark, and the drills that start from it. */
export function MarkExplorer(props: MarkExplorerProps) {
  const { dashboard, view, selection, embedded, onClose } = props;
  const { chart } = selection;
  const [open, setOpen] = useState<OpenMark | null>(() =>
    openMark(dashboard, chart, selection.data, selection.mark),
  );
  const [rootNoQuery] = useState(open?.noQuery);
  const [steps, setSteps] = useState<LabeledStep[]>([]);
  const source: DrillSource = {
    slug: dashboard.slug,
    chart,
    view: requestOf(chart, view),
    filterNames: props.filterNames,
    measure: selection.mark.measure,
  };
  const [, navigate] = useLocation();
  const explore = useMutation({
    mutationFn: async ({ path, rows }: { path: LabeledStep[]; rows: boolean }) => {
      const { query, omittedFilters } = await structuredApi.drill(source.slug, chart.name, {
        ...drillRequest(source, path),
        rows,
      });
      if (omittedFilters.length > 0) {
        throw new Error(
          `The filter on ${omittedFilters.join(' and ')} applies inside a view, which the chart builder cannot express. Clear the filter first.`,
        );
      }
      const unchanged = !rows && path.every((step) => !step.by);
      const appearance = unchanged ? appearanceOf(chart) : rows ? { type: 'Table' as const } : {};
      navigate(exploreUrl({ ...appearance, structuredQuery: query }, dashboard.resource.spec.namespace));
    },
  });
  const closeMenu = () => (steps.length > 0 ? setOpen(null) : onClose());
  const drill = (step: LabeledStep) => {
    setSteps([...steps, step]);
    setOpen(null);
  };
  const drillItems = ({ mark, label, noRows, noQuery = rootNoQuery }: OpenMark): MarkMenuItem[] => [
    { label: 'Drill to rows', icon: icon(Table), unavailable: noRows, run: () => drill({ mark, label }) },
    {
      label: 'Drill by…',
      icon: icon(Waypoints),
      unavailable: noQuery,
      run: () => setOpen(open && { ...open, choosingField: true }),
    },
    {
      label: 'Explore from here',
      icon: icon(ChartColumn),
      unavailable: noQuery,
      run: () => explore.mutate({ path: [...steps, { mark, label }], rows: false }),
    },
  ];
  return (
    <>
      {steps.length > 0 && (
        <DrillDialog
          source={source}
          steps={steps}
          onSteps={setSteps}
          onMark={(spec, data, mark) => setOpen(openMark(dashboard, spec, data, mark))}
          onExplore={() => explore.mutate({ path: steps, rows: !steps.at(-1)?.by })}
          onClose={onClose}
        />
      )}
      {open && !open.choosingField && (
        <MarkMenu
          title={open.label}
          position={open.position}
          items={[
            ...(steps.length === 0 ? [filterItem(props, open)] : []),
            ...(embedded ? [] : drillItems(open)),
          ]}
          onClose={closeMenu}
        />
      )}
      {open?.choosingField && (
        <DrillFields
          slug={source.slug}
          chart={chart.name}
          position={open.position}
          onChoose={(by) => drill({ mark: open.mark, label: open.label, by })}
          onClose={closeMenu}
        />
      )}
      {explore.error && (
        <FailureDialog title="The chart cannot be opened" error={explore.error} onClose={explore.reset} />
      )}
    </>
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
    icon: icon(ListFilter),
    ...(!explicit && {
      unavailable:
        noFilter ?? (full ? `At most ${CROSS_FILTERS_MAX} charts can filter a dashboard.` : undefined),
      hint: partial ? `Only by ${markFields(mark).join(' and ')}.` : undefined,
    }),
    run: () => {
      if (explicit) explicit.toggle();
      else onCrossFilter(selected ? undefined : mark);
      onClose();
    },
  };
}
