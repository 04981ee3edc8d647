/** Types of the REST API, under the names that the app uses. */
import type { DashboardSpec, FilterValue, NotebookSpec } from './schema.ts';

export type {
  CatalogAnswer as Catalog,
  CatalogTable,
  CellProgress,
  CellRun,
  CommentAnswer as Comment,
  CommentRequest,
  ConsoleTab,
  ConsoleTabRequest,
  ContentItem,
  ContentKind,
  Dashboard,
  DashboardAnswer,
  DashboardSpec,
  DashboardSummary,
  DescriptionRequest as TableDescription,
  Detail as ErrorDetail,
  ExportFormat,
  ExportRequest,
  FileEntry as DataFile,
  FilterOption,
  FilterOptions,
  GuestRequest,
  HomeAnswer as Home,
  JobAnswer as Job,
  LineageAnswer as Lineage,
  LineageStep,
  Notebook,
  NotebookAnswer,
  NotebookSpec,
  NotebookSummary,
  QueryStats,
  QueryStatus,
  Report,
  ReportAnswer,
  ReportRunAnswer as ReportRun,
  ResultColumn,
  ResultPage as RowsPage,
  RowsAnswer as ChartData,
  SavedQueryAnswer as SavedQuery,
  SavedQueryRequest,
  SearchHit,
  SessionAnswer as Session,
  SnapshotEntry as Snapshot,
  StatementDescription,
  SubmitQuery as SubmitRequest,
  TableAnswer as TableInfo,
  TableColumn as TableColumnInfo,
  TableReadersAnswer as TableReaders,
  TextPart,
  VersionAnswer as SavedVersion,
} from './schema.ts';

export type ChartSpec = DashboardSpec['charts'][number];
export type ChartType = ChartSpec['type'];
export type Encoding = NonNullable<ChartSpec['encoding']>;
export type NumberFormatSpec = NonNullable<ChartSpec['format']>;
export type FilterSpec = NonNullable<DashboardSpec['filters']>[number];
/** The permission of a role on a dashboard or notebook. */
export type ContentGrant = NonNullable<DashboardSpec['grants']>[number];
export type LayoutItem = NonNullable<DashboardSpec['layout']>[number];
export type NotebookCell = NotebookSpec['cells'][number];

/** The selected value of a filter. The app represents all filter values as strings. */
export interface FilterChoice extends FilterValue {
  values?: (string | null)[];
  min?: string | null;
  max?: string | null;
}
