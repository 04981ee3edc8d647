/** The outcome of importing one chart. */
export interface ChartReport {
  title: string;
  /** `exact`: the same numbers as in Superset. `changed`: they may differ. `skipped`: not imported. */
  status: 'exact' | 'changed' | 'skipped';
  /** Why the chart is changed or skipped. */
  reasons: string[];
  /** Differences from Superset that do not affect the chart's numbers. */
  notes: string[];
  /** Keys of the appearance settings that were dropped. */
  appearance: string[];
  /** Keys of the dropped settings that Superset does not use for this chart either. */
  inactive: string[];
}

/** Everything that an import did not translate. */
export interface ImportReport {
  charts: ChartReport[];
  /** Differences in filters, the layout and the dashboard's own settings. */
  notes: string[];
}

export interface ReportSection {
  title: string;
  lines: string[];
}

const chartLines = (charts: ChartReport[], textsOf: (chart: ChartReport) => string[], separator = '; ') =>
  charts
    .filter((chart) => textsOf(chart).length > 0)
    .map((chart) => `“${chart.title}”: ${textsOf(chart).join(separator)}`);

const nonEmpty = (sections: ReportSection[]) => sections.filter(({ lines }) => lines.length > 0);

/** The differences that a reader of the dashboard should know. */
export function differenceSections({ charts, notes }: ImportReport): ReportSection[] {
  const reasons = (status: ChartReport['status']) =>
    chartLines(charts, (chart) => (chart.status === status ? chart.reasons : []));
  return nonEmpty([
    { title: 'Changed: the numbers may differ from Superset', lines: reasons('changed') },
    { title: 'Not imported', lines: reasons('skipped') },
    { title: 'Other differences', lines: [...notes, ...chartLines(charts, (chart) => chart.notes)] },
  ]);
}

/** The dropped settings that cannot affect a number. */
export const droppedSettingSections = ({ charts }: ImportReport): ReportSection[] =>
  nonEmpty([
    {
      title: 'Appearance settings that are not imported',
      lines: chartLines(charts, (chart) => chart.appearance, ', '),
    },
    {
      title: 'Settings that have no effect in Superset either',
      lines: chartLines(charts, (chart) => chart.inactive, ', '),
    },
  ]);

/** The differences as Markdown; empty if there are none. */
export function reportMarkdown(report: ImportReport): string {
  const item = (line: string) => `- ${line.replace(/\s+/g, ' ').replace(/\S*[*_[]\S*/g, '`$&`')}`;
  const sections = differenceSections(report).map(({ title, lines }) =>
    [`**${title}**`, '', ...lines.map(item)].join('\n'),
  );
  return sections.length > 0 ? ['### Import from Superset', ...sections].join('\n\n') : '';
}
