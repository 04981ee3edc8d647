import type { ChartSpec } from '../../api/types.ts';
import { Spark } from '../../ui/Spark.tsx';
import { encoded, measureText, numberAt, type ResultData } from './data.ts';
import { caption, courseOf, figure, thinned } from './figure.ts';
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
    value === null ? { number: measureText(spec, first, at), unit: '' } : figure(spec, value);
  const words = caption(plan, unfiltered);
  return (
    <div className="big-number">
      <b className={value === null ? 'null' : 'tn'}>
        {number}
        {unit && <small>{unit}</small>}
      </b>
      <Spark values={thinned(courseOf(spec, plan.data))} />
      <div className="sm mut ell" title={words}>
        {words}
      </div>
    </div>
  );
}
