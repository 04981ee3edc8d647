import type { ChartSpec } from '../../api/types.ts';
import { Sparkline } from '../../ui/Sparkline.tsx';
import { caption, downsample, splitUnit, trendOf } from './bigNumberText.ts';
import { encoded, measureText, numberAt, type ResultData } from './data.ts';
import { planChart } from './plan.ts';

interface BigNumberProps {
  spec: ChartSpec;
  data: ResultData;
  unfiltered?: ResultData | undefined;
}

/** A KPI card: the value of the first row, a sparkline over `x`, and a comparison. */
export function BigNumber({ spec, data, unfiltered }: BigNumberProps) {
  const plan = planChart(spec, data);
  const [first = []] = data.rows;
  const at = encoded(spec, data).value;
  const value = numberAt(first, at);
  const { number, unit } =
    value === null ? { number: measureText(spec, first, at), unit: '' } : splitUnit(spec, value);
  const captionText = caption(plan, unfiltered);
  return (
    <div className="big-number">
      <b className={value === null ? 'null' : 'tn'}>
        {number}
        {unit && <small>{unit}</small>}
      </b>
      <Sparkline values={downsample(trendOf(spec, plan.data))} />
      <div className="sm mut ell" title={captionText}>
        {captionText}
      </div>
    </div>
  );
}
