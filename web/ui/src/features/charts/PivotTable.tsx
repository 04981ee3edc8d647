import type { ChartSpec } from '../../api/types.ts';
import { ChartFrame } from './ChartFrame.tsx';
import type { ResultData } from './data.ts';
import { pivot } from './pivot.ts';
import { planChart } from './plan.ts';

/** Renders a pivot table with a row for each value of the `y` columns and a column for each value of `x`. */
export function PivotTable({ spec, data }: { spec: ChartSpec; data: ResultData }) {
  const plan = planChart(spec, data);
  const { corners, columns, rows } = pivot(plan.spec, plan.data);
  return (
    <ChartFrame notices={plan.notices}>
      <section
        className="scroll"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        tabIndex={0}
        aria-label={spec.title ?? spec.name}
        style={{ position: 'absolute', inset: 0 }}
      >
        <table className="t">
          <thead>
            <tr>
              {corners.map((corner) => (
                <th key={corner} scope="col">
                  {corner}
                </th>
              ))}
              {columns.map((column) => (
                <th key={column.key} scope="col" className="r">
                  {column.label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.key}>
                {corners.map((corner, i) => (
                  <th key={corner} scope="row">
                    {row.labels[i]}
                  </th>
                ))}
                {columns.map((column, i) => (
                  <td key={column.key} className="r">
                    {row.cells[i]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </ChartFrame>
  );
}
