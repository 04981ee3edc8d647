import { Sparkline } from '../../ui/Sparkline.tsx';
import { caption, downsample, splitUnit, trendOf } from './bigNumberText.ts';
import { encoded, measureText, numberAt, type RenderSpec, type ResultData } from './data.ts';
import { type MarkListener, markOf, positionOf } from './mark.ts';
import { planChart } from './plan.ts';

interface BigNumberProps {
  spec: RenderSpec;
  data: ResultData;
  unfiltered?: ResultData | undefined;
  onMark?: MarkListener | undefined;
}

/** A KPI card: the value of the first row, a sparkline over `x`, and a comparison. */
export function BigNumber({ unfiltered, onMark, ...chart }: BigNumberProps) {
  const plan = planChart(chart.spec, chart.data);
  const { spec, data } = plan;
  const [first = []] = data.rows;
  const at = encoded(spec, data).value;
  const value = numberAt(first, at);
  const { number, unit } =
    value === null ? { number: measureText(spec, first, at), unit: '' } : splitUnit(spec, value);
  const captionText = caption(plan, unfiltered);
  const figure = (
    <b
      className={value === null ? 'null' : 'tn'}
      style={{ '--characters': number.length + unit.length } as React.CSSProperties}
    >
      {number}
      {unit && <small>{unit}</small>}
    </b>
  );
  const select = (event: React.MouseEvent) => {
    const mark = markOf(plan, 0, at, positionOf(event));
    onMark?.(mark.row, mark);
  };
  return (
    <div className="big-number">
      <div>
        {onMark ? (
          <button type="button" onClick={select}>
            {figure}
          </button>
        ) : (
          figure
        )}
        <Sparkline values={downsample(trendOf(spec, data))} />
        <div className="caption mut" title={captionText}>
          {captionText}
        </div>
      </div>
    </div>
  );
}
