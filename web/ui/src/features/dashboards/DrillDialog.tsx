import { useQuery } from '@tanstack/react-query';
import { Fragment, useMemo } from 'react';
import type { DrillResponse } from '../../api/structured.ts';
import type { ChartData, ChartSpec } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { exact } from '../../ui/format.ts';
import { Download } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { inSentence, type Titles } from '../../ui/labels.ts';
import { ChartView } from '../charts/ChartView.tsx';
import { columnLabels } from '../charts/columnLabels.ts';
import type { RenderSpec } from '../charts/data.ts';
import type { SelectedMark } from '../charts/mark.ts';
import type { DrillPath, DrillStep, DrillTarget } from './drillTarget.ts';
import { useDownload } from './useDownload.tsx';

/** The number of rows that the dialog shows. A download has all of them. */
const ROWS_SHOWN = 500;
const TITLE_MAX = 200;

/** A step of a drill, with the description of its mark. Without `by`, it leads to the rows. */
export type LabeledStep = DrillStep & { label: string };

/** The chart at which a drill starts. */
interface DrillSource {
  target: DrillTarget;
  chart: RenderSpec;
  /** The description of the dashboard filters that apply. */
  filterNames: string;
  /** The result column of the selected measure. */
  measure: string | undefined;
}

export const pathOf = (steps: LabeledStep[], rows: boolean): DrillPath => ({
  steps: steps.map(({ label: _, ...step }) => step),
  rows,
});

/** Returns the chart for a drill's query: the selected measure by its only dimension. */
function breakdownChart(
  source: DrillSource,
  drill: DrillResponse,
  data: ChartData,
  titles: Titles | undefined,
): RenderSpec {
  const [x = '', ...measures] = data.columns.map(({ name }) => name);
  const y = measures.find((name) => name === source.measure) ?? measures[0] ?? '';
  const grain = drill.query.dimensions?.[0]?.grain;
  const shown = source.chart.encoding;
  const calculated = source.chart.structuredQuery?.measures?.some((m) => m.name === y && m.calculation);
  // The chart's format belongs to its first measure, and not to that measure without its calculation.
  const format = !calculated && y === (shown?.value ?? shown?.y?.[0]) ? source.chart.format : undefined;
  const labels = columnLabels({ structuredQuery: drill.query }, titles);
  return {
    name: 'drill',
    title: `${labels[y] ?? y} by ${inSentence(labels[x] ?? x)}`,
    type: grain === 'Day' ? 'TimeSeries' : 'Bar',
    horizontal: !grain,
    encoding: { x, y: [y] },
    structuredQuery: drill.query,
    ...(format && { format }),
  };
}

const ROWS_TABLE: ChartSpec = { name: 'rows', title: 'Rows', type: 'Table' };

function rowsSummary({ rows, truncated, totalRows }: ChartData): string {
  if (!truncated) return `${exact(rows.length)} ${rows.length === 1 ? 'row' : 'rows'}`;
  const total = totalRows == null ? '' : ` of ${exact(totalRows)}`;
  return `Showing only the first ${exact(rows.length)}${total} rows. A download has all of them.`;
}

interface DrillDialogProps {
  source: DrillSource;
  steps: LabeledStep[];
  onSteps: (steps: LabeledStep[]) => void;
  onMark: (chart: RenderSpec, data: ChartData, mark: SelectedMark) => void;
  /** The reason why the drill cannot be opened in the chart builder. */
  noExplore: string | undefined;
  onExplore: () => void;
  onClose: () => void;
}

/** Shows the rows of a mark, or its breakdown by another field, in which the user can drill further. */
export function DrillDialog({
  source,
  steps,
  onSteps,
  onMark,
  noExplore,
  onExplore,
  onClose,
}: DrillDialogProps) {
  const { target, chart } = source;
  const rows = !steps.at(-1)?.by;
  const path = pathOf(steps, rows);
  const result = useQuery({
    queryKey: ['drill', target.key, path],
    gcTime: 0,
    queryFn: async ({ signal }) => {
      const [data, drill, fields] = await Promise.all([
        target.loadRows(path, rows ? ROWS_SHOWN : undefined, signal),
        // The rows need only their formats, so they are shown even if they have no query of their own.
        rows ? target.resolve(path, signal).catch(() => undefined) : target.resolve(path, signal),
        target.loadFields().catch(() => undefined),
      ]);
      const labels = {
        titles: fields?.titles ?? chart.titles,
        calendar: chart.calendar,
        formats: drill?.formats,
      };
      const spec = drill && !rows ? breakdownChart(source, drill, data, labels.titles) : ROWS_TABLE;
      return { data, spec: { ...spec, ...labels } };
    },
  });
  const download = useDownload();
  const save = (type: 'CSV' | 'Excel') =>
    download.start(async () => {
      const { saveRows } = await import('../charts/download.ts');
      saveRows(type, { ...chart, title }, await target.loadFile(path, type, title.slice(0, TITLE_MAX)));
    });
  const { data, spec } = result.data ?? {};
  const title = `${rows ? 'Rows of' : 'Breakdown of'} ${chart.title ?? chart.name}`;
  // The summary reports omitted rows, so the table need not.
  const shown = useMemo(() => data && (rows ? { ...data, truncated: false } : data), [data, rows]);
  return (
    <>
      <Dialog label={title} className="drill-dialog" onClose={onClose}>
        <div className="card-head">
          <h2 className="grow">{title}</h2>
          <button type="button" className="btn ghost small" onClick={onClose}>
            Close <kbd>Esc</kbd>
          </button>
        </div>
        <nav className="drill-path sm" aria-label="Drill path">
          {steps.map((step, i) => (
            <Fragment key={JSON.stringify(steps.slice(0, i + 1))}>
              {i > 0 && <span className="mut">›</span>}
              {i === steps.length - 1 ? (
                <b>{step.label}</b>
              ) : (
                <button type="button" className="btn small" onClick={() => onSteps(steps.slice(0, i + 1))}>
                  {step.label}
                </button>
              )}
            </Fragment>
          ))}
          {!rows && spec && <span className="t2">· {spec.title}</span>}
          {source.filterNames && <span className="mut">· filtered by {source.filterNames}</span>}
        </nav>
        <div className="card-body" aria-busy={result.isPending}>
          {result.error && <ErrorNote error={result.error} />}
          {result.isPending && <Loading label="Running the query" />}
          {data?.rows.length === 0 && <p className="note mut">No rows match.</p>}
          {data && shown && spec && data.rows.length > 0 && (
            <ChartView
              spec={spec}
              data={shown}
              onMark={rows ? undefined : (_, mark) => onMark(spec, data, mark)}
            />
          )}
        </div>
        <div className="dialog-foot">
          <span className={`grow sm ${data?.truncated ? 'warn' : 'mut'}`} role="status">
            {download.pending
              ? 'Preparing the download'
              : rows
                ? data && rowsSummary(data)
                : 'Select a mark to drill further.'}
          </span>
          {(['CSV', 'Excel'] as const).map((type) => (
            <button
              key={type}
              type="button"
              className="btn"
              disabled={!data || download.pending}
              onClick={() => save(type)}
            >
              <Download size={14} aria-hidden="true" />
              Download {type}
            </button>
          ))}
          <button type="button" className="btn" disabled={noExplore !== undefined} onClick={onExplore}>
            Explore from here
          </button>
          {noExplore && <span className="sm t2">{noExplore}</span>}
        </div>
      </Dialog>
      {download.failure}
    </>
  );
}
