import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { ChartMarks } from '../../api/schema.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { ChartColumn, Table, Waypoints } from '../../ui/icons.ts';
import { measureColumn } from '../charts/columnLabels.ts';
import type { RenderSpec } from '../charts/data.ts';
import type { Position, SelectedMark } from '../charts/mark.ts';
import { DrillDialog, type LabeledStep, pathOf } from './DrillDialog.tsx';
import { DrillFields } from './DrillFields.tsx';
import type { DrillTarget } from './drillTarget.ts';
import { MarkMenu, type MarkMenuItem } from './MarkMenu.tsx';
import { actionsOf, type MarkActions } from './markActions.ts';
import { describeMark } from './markLabels.ts';
import { markColumns, namesColumn } from './marks.ts';
import { FailureDialog } from './useDownload.tsx';
import './drill.css';

/** A mark that the user has selected in a chart. */
export interface Selection {
  chart: RenderSpec;
  data: ChartData;
  mark: SelectedMark;
}

/** A mark whose menu is open. */
export interface OpenMark extends MarkActions {
  label: string;
  /** The result column of the mark's measure, if the chart's structured query has it. */
  measure: string | undefined;
  position: Position;
  choosingField?: boolean;
}

function openMark({ chart, data, mark: selected }: Selection, analysis?: ChartMarks): OpenMark {
  const columns = markColumns({ marks: analysis ? { [chart.name]: analysis } : {} }, chart);
  const actions = actionsOf(chart, data, selected, columns, analysis);
  const untraced = selected.dimensions.filter(({ column }) => !namesColumn(actions.mark, column));
  const label = [describeMark(actions.mark, columns, chart), ...untraced.map(({ label }) => label)]
    .filter(Boolean)
    .join(', ');
  const isMeasure = chart.structuredQuery?.measures?.some((one) => measureColumn(one) === selected.measure);
  return {
    ...actions,
    label: label || 'All rows',
    measure: isMeasure ? selected.measure : undefined,
    position: selected.position,
  };
}

/** The settings of a chart that remain valid for the same query with more filters. */
const appearanceOf = ({
  title,
  subtitle,
  type,
  encoding,
  horizontal,
  stacked,
  format,
  display,
  threshold,
  limit,
}: ChartSpec) => ({
  title,
  subtitle,
  type,
  encoding,
  horizontal,
  stacked,
  format,
  display,
  threshold,
  limit,
});

const icon = (Icon: typeof Table) => <Icon size={14} aria-hidden="true" />;

interface MarkDrillProps {
  selection: Selection;
  /** Null if the user may not drill. */
  target: DrillTarget | null;
  /** The server's analysis of a chart with hand-written SQL. */
  analysis: ChartMarks | undefined;
  /** The description of the dashboard filters that apply to the chart. */
  filterNames?: string;
  /** Returns the actions that precede the drills in the menu of the chart's own mark. */
  ownItems?: (open: OpenMark) => MarkMenuItem[];
  /** The reason why the user cannot open the chart's source in the chart builder. */
  noExplore?: string | undefined;
  /** Opens a query in the chart builder, which chooses the type if it is absent. */
  onExplore: (chart: Partial<ChartSpec>) => void;
  onClose: () => void;
}

/** The menu of a selected mark, and the drills that start from it. */
export function MarkDrill({
  selection,
  target,
  analysis,
  filterNames = '',
  ownItems,
  noExplore,
  onExplore,
  onClose,
}: MarkDrillProps) {
  const { chart } = selection;
  const [open, setOpen] = useState<OpenMark | null>(() => openMark(selection, analysis));
  const [rootNoQuery] = useState(open?.noQuery);
  const [steps, setSteps] = useState<LabeledStep[]>([]);
  const explore = useMutation({
    mutationFn: async ({ path, rows }: { path: LabeledStep[]; rows: boolean }) => {
      if (!target) return;
      const { query, omittedFilters } = await target.resolve(pathOf(path, rows));
      if (omittedFilters.length > 0) {
        throw new Error(
          `The filter on ${omittedFilters.join(' and ')} applies inside a view, which the chart builder cannot express. Clear the filter first.`,
        );
      }
      const unchanged = !rows && path.every((step) => !step.by);
      const appearance = unchanged ? appearanceOf(chart) : rows ? { type: 'Table' as const } : {};
      onExplore({ ...appearance, structuredQuery: query });
    },
  });
  const closeMenu = () => (steps.length > 0 ? setOpen(null) : onClose());
  const stepOf = ({ mark, measure, label }: OpenMark): LabeledStep => ({ mark: { ...mark, measure }, label });
  const drill = (step: LabeledStep) => {
    setSteps([...steps, step]);
    setOpen(null);
  };
  const drillItems = (at: OpenMark, noQuery = at.noQuery ?? rootNoQuery): MarkMenuItem[] => [
    { label: 'Drill to rows', icon: icon(Table), unavailable: at.noRows, run: () => drill(stepOf(at)) },
    {
      label: 'Drill by…',
      icon: icon(Waypoints),
      unavailable: noQuery,
      run: () => setOpen({ ...at, choosingField: true }),
    },
    {
      label: 'Explore from here',
      icon: icon(ChartColumn),
      unavailable: noQuery ?? noExplore,
      run: () => explore.mutate({ path: [...steps, stepOf(at)], rows: false }),
    },
  ];
  return (
    <>
      {target && steps.length > 0 && (
        <DrillDialog
          source={{ target, chart, filterNames, measure: selection.mark.measure }}
          steps={steps}
          onSteps={setSteps}
          noExplore={noExplore}
          onMark={(spec, data, mark) => setOpen(openMark({ chart: spec, data, mark }))}
          onExplore={() => explore.mutate({ path: steps, rows: !steps.at(-1)?.by })}
          onClose={onClose}
        />
      )}
      {open && !open.choosingField && (
        <MarkMenu
          title={open.label}
          position={open.position}
          items={[
            ...(steps.length === 0 && ownItems ? ownItems(open) : []),
            ...(target ? drillItems(open) : []),
          ]}
          onClose={closeMenu}
        />
      )}
      {target && open?.choosingField && (
        <DrillFields
          target={target}
          position={open.position}
          onChoose={(by) => drill({ ...stepOf(open), by })}
          onClose={closeMenu}
        />
      )}
      {explore.error && (
        <FailureDialog title="The chart cannot be opened" error={explore.error} onClose={explore.reset} />
      )}
    </>
  );
}
