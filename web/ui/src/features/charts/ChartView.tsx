import { memo, useMemo } from 'react';
import type { FilterChoice } from '../../api/types.ts';
import { BigNumber } from './BigNumber.tsx';
import { engineOf, usesECharts } from './build.ts';
import { ChartCanvas } from './ChartCanvas.tsx';
import { ChartTable } from './ChartTable.tsx';
import type { RenderSpec, ResultData } from './data.ts';
import type { MarkListener, RowSelection } from './mark.ts';
import { PivotTable } from './PivotTable.tsx';
import { crossFilterSelection } from './values.ts';
import './charts.css';

interface ChartViewProps {
  spec: RenderSpec;
  data: ResultData;
  /** The chart's data without the dashboard filters, for comparison. */
  unfiltered?: ResultData | undefined;
  /** The value of the chart's `crossFilter`. It selects rows unless `isSelected` is set. */
  selected?: FilterChoice | undefined;
  /** Highlights the marks of some rows. */
  isSelected?: RowSelection | undefined;
  asTable?: boolean;
  onMark?: MarkListener | undefined;
  onRendered?: ((millis: number) => void) | undefined;
}

/** Renders a chart of any type, or its rows as a table. Fills its container. */
export const ChartView = memo(function ChartView(props: ChartViewProps) {
  const { spec, data, unfiltered, selected, asTable, onMark, onRendered } = props;
  const crossFiltered = useMemo(() => crossFilterSelection(spec, data, selected), [spec, data, selected]);
  const shared = { spec, data, onMark, isSelected: props.isSelected ?? crossFiltered };
  if (asTable) return <ChartTable {...shared} />;
  if (spec.type === 'BigNumber')
    return <BigNumber spec={spec} data={data} unfiltered={unfiltered} onMark={onMark} />;
  if (spec.type === 'PivotTable') return <PivotTable {...shared} />;
  if (!usesECharts(spec.type)) return <ChartTable {...shared} />;
  return (
    <ChartCanvas key={engineOf(spec.type)} {...shared} unfiltered={unfiltered} onRendered={onRendered} />
  );
});
