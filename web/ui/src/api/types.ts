/** Types of the REST API, under the names that the app uses. */
import type { DashboardSpec, FilterValue, NotebookSpec } from './schema.ts';

export type {
  CatalogResponse as Catalog,
  CatalogTable,
  CellProgress,
  CellRun,
  CommentRequest,
  CommentResponse as Comment,
  ConsoleTab,
  ConsoleTabRequest,
  ContentItem,
  ContentKind,
  Dashboard,
  DashboardResponse,
  DashboardSpec,
  DashboardSummary,
  DescriptionRequest as TableDescription,
  Detail as ErrorDetail,
  DynamicTableInfo,
  ExportFormat,
  ExportRequest,
  FileEntry as DataFile,
  FilterOption,
  FilterOptions,
  GuestRequest,
  HomeResponse as Home,
  JobResponse as Job,
  LineageResponse as Lineage,
  LineageStep,
  Notebook,
  NotebookResponse,
  NotebookSpec,
  NotebookSummary,
  QueryStats,
  QueryStatus,
  Report,
  ReportResponse,
  ReportRunResponse as ReportRun,
  ResultColumn,
  ResultPage as RowsPage,
  RowsResponse as ChartData,
  SavedQueryRequest,
  SavedQueryResponse as SavedQuery,
  SearchHit,
  SessionResponse as Session,
  SnapshotEntry as Snapshot,
  StatementDescription,
  SubmitQuery as SubmitRequest,
  TableColumn as TableColumnInfo,
  TableReadersResponse as TableReaders,
  TableResponse as TableInfo,
  TextPart,
  VersionResponse as SavedVersion,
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
