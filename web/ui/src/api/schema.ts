// Generated from the OpenAPI document of the REST API by scripts/openapi.mjs. Do not edit.

export interface ActivityResponse {
  queries: ClusterQuery[];
  totals: HistoryTotals;
  warnings: string[];
  completeSinceEpochMillis?: number | null;
  nowEpochMillis: number;
}

export interface AppliedResource {
  kind: string;
  namespace: string;
  name: string;
  outcome: Outcome;
  warnings: string[];
}

export interface AppliedResources {
  items: AppliedResource[];
}

export interface AttentionItem {
  title: string;
  detail: string;
  link: string;
}

export interface AuditItem {
  id: string;
  epochMillis: number;
  user: string;
  action: string;
  object: string;
  outcome: string;
}

export interface AuditResponse {
  entries: AuditItem[];
  next?: string | null;
}

export interface BillGroup {
  key: string;
  share: BillMeasures;
}

export interface BillMeasures {
  operations: number;
  busySeconds: number;
  podSeconds: number;
  estimatedIdleSeconds: number;
  coreSeconds: number;
  estimatedCost?: number | null;
}

export interface BillResponse {
  from: string;
  to: string;
  retentionCut: boolean;
  allUsers: boolean;
  currency?: string | null;
  total: BillMeasures;
  groups: BillGroup[];
  omittedGroups: number;
}

export interface BudgetRequest {
  amount?: number | null;
  podHours?: number | null;
  warnPercent?: number | null;
  refuse?: boolean | null;
}

export type BudgetState = "OK" | "WARNING" | "EXHAUSTED" | "NO_PRICE";

export interface BudgetUse {
  role: string;
  month: string;
  limit: number;
  unit?: string | null;
  used?: number | null;
  warnPercent: number;
  refuses: boolean;
  managed: boolean;
  state: BudgetState;
}

export interface CacheUsage {
  fileBytes: number;
  fileCapacityBytes: number;
  fileHits: number;
  fileMisses: number;
  hotBytes: number;
  hotTables: number;
}

export interface CalendarResponse {
  calendar: EffectiveCalendar;
  managed: boolean;
}

export interface CalendarSettings {
  timeZone?: string | null;
  weekStart?: WeekStart | null;
  fiscalYearStartMonth?: number | null;
}

export type CatalogAuth = "None" | "Bearer" | "OAuth2" | "SigV4";

export interface CatalogColumn {
  name: string;
  type: string;
  key: boolean;
  doc?: string | null;
  tags?: string[] | null;
}

export interface CatalogNamespace {
  name: string;
  doc?: string | null;
  tables: CatalogTable[];
}

export interface CatalogResponse {
  namespaces: CatalogNamespace[];
  version: number;
}

export interface CatalogTable {
  name: string;
  kind: RelationType;
  doc?: string | null;
  owner?: string | null;
  tags?: string[] | null;
  columns: CatalogColumn[];
}

export interface CellProgress {
  cell: string;
  query: string;
  principal: string;
  state: QueryState;
  percent: number;
  message: string;
  submittedEpochMillis: number;
  error?: Detail | null;
}

export interface CellRun {
  name: string;
  sql: string;
  reads?: Record<string, string> | null;
  values?: Record<string, string> | null;
  status: QueryStatus;
  rows?: unknown[][] | null;
}

export interface CertificationRequest {
  note?: string | null;
}

export interface CertificationResponse {
  kind: ContentKind;
  slug: string;
  certifiedBy: string;
  certifiedEpochMillis: number;
  note: string;
  declared: boolean;
  changed: boolean;
}

export interface ChannelStatus {
  channel: string;
  offset?: number | null;
  visible: boolean;
}

export interface ChartDataRequest {
  filters?: Record<string, FilterValue> | null;
  asOf?: string | null;
  refresh?: boolean | null;
  rowsMax?: number | null;
  crossFilters?: ChartMark[] | null;
  grain?: PeriodGrain | null;
  markIncomplete?: boolean | null;
}

export interface ChartJoinsRequest {
  sql?: string | null;
  query?: StructuredQuery | null;
  namespace?: string | null;
  cluster?: string | null;
}

export interface ChartMark {
  chart: string;
  mark: Mark;
}

export interface ChartMarks {
  columns: MarkColumn[];
  noRows?: string | null;
  noQuery?: string | null;
}

export type ChartType = "BigNumber" | "TimeSeries" | "Line" | "Area" | "Bar" | "HeatMap" | "Histogram" | "Scatter" | "Pie" | "Table" | "Calendar" | "BoxPlot" | "Funnel" | "Treemap" | "Sankey" | "PointMap" | "RegionMap" | "PivotTable" | "Text" | "Gauge";

export interface ChartValueRange {
  column: string;
  lowest?: number | null;
  highest?: number | null;
}

export interface ChartValuesRequest {
  dashboard?: string | null;
  notebook?: string | null;
  chart?: string | null;
  filters?: Record<string, string> | null;
  grain?: PeriodGrain | null;
}

export interface ClosedTableEntry {
  table: string;
  reason: string;
}

export interface ClusterNode {
  id: string;
  accepting: boolean;
  running: number;
  sinceEpochMillis?: number | null;
  cache?: CacheUsage | null;
}

export interface ClusterOverview {
  name: string;
  isDefault: boolean;
  trino: boolean;
  state: ClusterState;
  readyNodes: number;
  running: number;
  queued: number;
  slotsPerNode: number;
  fileCacheHitRate?: number | null;
  nodes: ClusterNode[];
  today: UsageMeasures;
}

export interface ClusterQuery {
  cluster?: string | null;
  status: QueryStatus;
}

export type ClusterState = "RUNNING" | "STANDBY" | "WAITING" | "DRAINING" | "SUSPENDED" | "UNAVAILABLE";

export interface ClusterSummary {
  name: string;
  isDefault: boolean;
}

export interface ColumnDescription {
  doc?: string | null;
  tags?: string[] | null;
}

export type ColumnFormats = Record<string, ValueFormat>;

export interface ColumnProfileResponse {
  column: string;
  type: string;
  rows: number;
  nulls: number;
  distinct?: number | null;
  min?: string | null;
  max?: string | null;
  sampled: boolean;
  profiledValues: number;
  top: FrequentValue[];
  histogram: ValueBin[];
}

export interface CommentRequest {
  cell?: string | null;
  text: string;
  thread?: string | null;
}

export interface CommentResponse {
  id: string;
  thread: string;
  cell: string;
  author: string;
  text: string;
  writtenEpochMillis: number;
  resolvedBy?: string | null;
  deletable: boolean;
}

export interface ComparedRange {
  first: string;
  last: string;
  earlierFirst: string;
  earlierLast: string;
  notice: string;
}

export interface CompiledChart {
  sql?: string | null;
  formats: ColumnFormats;
  titles: Record<string, string>;
  notices: string[];
  comparedRanges: ComparedRange[];
  additive: string[];
  problem?: string | null;
}

export interface ComponentStatus {
  name: string;
  ready: boolean;
  detail: string;
}

export interface ComputeResponse {
  standalone: boolean;
  gateways: number;
  warnings: string[];
  clusters: ClusterOverview[];
  queries: ClusterQuery[];
  omittedQueries: number;
  price?: UsagePrice | null;
  jobs?: QueueDepth | null;
}

export interface ConnectionBucket {
  location: string;
  tables: DirectoryTable[];
}

export interface ConnectionCatalog {
  uri: string;
  warehouse?: string | null;
  auth: CatalogAuth;
  tokenUri?: string | null;
  scope?: string | null;
  signingName?: string | null;
  signingRegion?: string | null;
  allowedLocations: string[];
  vendedCredentials: boolean;
}

export interface ConnectionProperties {
  type: string;
  host?: string | null;
  port?: number | null;
  database?: string | null;
  jdbcUrl?: string | null;
  driverClass?: string | null;
  schemas?: string[] | null;
  properties?: Record<string, string> | null;
  requireTls?: boolean | null;
  connectionsMax?: number | null;
  rowsMax?: number | null;
  timeoutSeconds?: number | null;
  catalog?: ConnectionCatalog | null;
  bucket?: ConnectionBucket | null;
  store?: ConnectionStorage | null;
  readOnly?: boolean | null;
  refreshSeconds?: number | null;
}

export interface ConnectionRequest {
  settings: ConnectionProperties;
  username?: string | null;
  password?: string | null;
  credentials?: Record<string, string> | null;
}

export interface ConnectionResponse {
  name: string;
  settings: ConnectionProperties;
  secret?: string | null;
  editable: boolean;
}

export interface ConnectionStorage {
  endpoint?: string | null;
  region?: string | null;
  pathStyle?: boolean | null;
}

export interface ConnectionTest {
  server: string;
  tables: number;
}

export interface ConsoleParameter {
  name: string;
  type: "Text" | "Number" | "Date" | "Boolean" | "Null";
  value: string;
}

export interface ConsoleTab {
  id: string;
  name: string;
  sql: string;
  savedQuery?: string | null;
  parameters: ConsoleParameter[];
}

export interface ConsoleTabRequest {
  name: string;
  sql: string;
  savedQuery?: string | null;
  parameters?: ConsoleParameter[] | null;
}

export interface ContentItem {
  kind: ContentKind;
  slug: string;
  title: string;
  updatedEpochMillis?: number | null;
  visitedEpochMillis?: number | null;
  state: ContentState;
  owner?: string | null;
}

export type ContentKind = "dashboard" | "notebook" | "table" | "column" | "report" | "model" | "query";

export type ContentState = "READY" | "FAILING";

export interface Dashboard {
  spec: DashboardSpec;
  status?: {
    charts?: number;
    conditions?: {
      lastTransitionTime: string;
      message: string;
      observedGeneration?: number;
      reason: string;
      status: string;
      type: string;
    }[];
    cost?: {
      amount?: number;
      cpuSeconds?: number;
      currency?: string;
      days?: number;
      queries?: number;
    };
    lastError?: string;
    observedGeneration?: number;
    queries?: number;
    url?: string;
  };
  metadata: {
    name: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    generateName?: string;
    generation?: number;
    uid?: string;
    resourceVersion?: string;
    selfLink?: string;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    deletionGracePeriodSeconds?: number;
    finalizers?: string[];
    ownerReferences?: (Record<string, unknown>)[];
    managedFields?: (Record<string, unknown>)[];
  };
  apiVersion: "weir.dev/v1alpha1";
  kind: "Dashboard";
}

export interface DashboardPdfRequest {
  filters?: Record<string, FilterValue> | null;
  asOf?: string | null;
  crossFilters?: ChartMark[] | null;
  grain?: PeriodGrain | null;
  locale?: string | null;
}

export interface DashboardResponse {
  slug: string;
  resource: Dashboard;
  favourite: boolean;
  version: number;
  owner: string;
  editable: boolean;
  compiled?: Record<string, CompiledChart> | null;
  marks?: Record<string, ChartMarks> | null;
  calendar: EffectiveCalendar;
}

export interface DashboardSpec {
  calendar?: {
    fiscalYearStartMonth?: number;
    timeZone?: string;
    weekStart?: "Friday" | "Monday" | "Saturday" | "Sunday" | "Thursday" | "Tuesday" | "Wednesday";
  };
  charts: {
    columns?: {
      bar?: boolean;
      format?: {
        compact?: boolean;
        decimals?: number;
        kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
        unit?: string;
      };
      name: string;
      title?: string;
    }[];
    crossFilter?: {
      field: string;
      filter: string;
    };
    display?: {
      cellColors?: {
        column: string;
        rules?: {
          color: "Amber" | "Blue" | "Gray" | "Green" | "Red";
          operator: "AtLeast" | "AtMost" | "Equal" | "GreaterThan" | "LessThan";
          text?: string;
          value?: number;
        }[];
        scale?: "Diverging" | "Sequential";
      }[];
      colors?: {
        color: string;
        value: string;
      }[];
      gauge?: {
        shape?: "Arc" | "Bar";
        target?: number;
      };
      labels?: boolean;
      map?: string;
      measures?: {
        axis?: "Primary" | "Secondary";
        color?: string;
        column: string;
        format?: {
          compact?: boolean;
          decimals?: number;
          kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
          unit?: string;
        };
        mark?: "Bar" | "Line";
        title?: string;
      }[];
      percent?: boolean;
      secondaryAxis?: {
        max?: number;
        min?: number;
        title?: string;
      };
      xAxis?: {
        max?: number;
        min?: number;
        title?: string;
      };
      yAxis?: {
        max?: number;
        min?: number;
        title?: string;
      };
    };
    encoding?: {
      color?: string;
      columns?: string[];
      compare?: string;
      label?: string;
      series?: string;
      size?: string;
      value?: string;
      values?: string[];
      x?: string;
      y?: string[];
    };
    filterJoins?: {
      effect?: "Matches" | "None" | "Rows";
      filter?: string;
      roles?: string[];
      table: string;
    }[];
    format?: {
      compact?: boolean;
      decimals?: number;
      kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
      unit?: string;
    };
    horizontal?: boolean;
    ignoreFilters?: string[];
    limit?: number;
    links?: {
      dashboard: string;
      filters?: {
        field?: string;
        filter: string;
        fromFilter?: string;
      }[];
      title?: string;
    }[];
    name: string;
    query?: string;
    sql?: string;
    stacked?: boolean;
    structuredQuery?: {
      dimensions?: {
        binWidth?: number;
        field: string;
        grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
        name?: string;
        top?: {
          ascending?: boolean;
          by?: string;
          count: number;
          other?: boolean;
        };
      }[];
      filters?: {
        binWidth?: number;
        field?: string;
        grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
        group?: string;
        max?: string;
        measure?: string;
        min?: string;
        operator: "Contains" | "DateRange" | "EndsWith" | "GreaterThan" | "In" | "IsNotNull" | "IsNull" | "LessThan" | "NotContains" | "NotIn" | "Range" | "StartsWith";
        values?: string[];
        withNull?: boolean;
      }[];
      limit?: number;
      measures?: {
        aggregate?: "Average" | "Count" | "CountDistinct" | "Max" | "Median" | "Min" | "P25" | "P75" | "P90" | "Sum";
        calculation?: "Change" | "MovingAverage" | "PercentChange" | "PreviousPeriod" | "RunningTotal" | "Share";
        field?: string;
        measure?: string;
        name?: string;
        periods?: number;
        within?: string[];
      }[];
      model?: string;
      sort?: {
        by: string;
        descending?: boolean;
        total?: string;
      }[];
      table?: string;
      totals?: {
        columns?: string[];
        subtotals?: boolean;
      };
      ungrouped?: boolean;
    };
    subtitle?: string;
    tab?: string;
    text?: string;
    threshold?: number;
    title?: string;
    type: "Area" | "Bar" | "BigNumber" | "BoxPlot" | "Calendar" | "Funnel" | "Gauge" | "HeatMap" | "Histogram" | "Line" | "Pie" | "PivotTable" | "PointMap" | "RegionMap" | "Sankey" | "Scatter" | "Table" | "Text" | "TimeSeries" | "Treemap";
  }[];
  computeClusterRef?: {
    name: string;
  };
  description?: string;
  filters?: {
    default?: {
      exclude?: boolean;
      max?: string;
      min?: string;
      values?: string[];
    };
    format?: {
      compact?: boolean;
      decimals?: number;
      kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
      unit?: string;
    };
    name: string;
    required?: boolean;
    single?: boolean;
    targets: {
      column: string;
      model?: string;
      table?: string;
    }[];
    title?: string;
    type: "DateRange" | "Range" | "Values";
  }[];
  folder?: string;
  grants?: {
    privileges: ("Select" | "Update")[];
    role?: string;
    user?: string;
  }[];
  layout?: {
    chart: string;
    h: number;
    w: number;
    x: number;
    y: number;
  }[];
  namespace?: string;
  queries?: {
    name: string;
    sql: string;
  }[];
  refresh?: {
    everySeconds?: number;
  };
  tabs?: {
    name: string;
    title?: string;
  }[];
  title: string;
  visibility?: "Everyone" | "Private";
  warehouseRef: {
    name: string;
    namespace?: string;
  };
}

export interface DashboardSummary {
  slug: string;
  title: string;
  folder?: string | null;
  charts: number;
  favourite: boolean;
  updatedEpochMillis: number;
  ready: boolean;
  message?: string | null;
  owner: string;
}

export interface DeletedResource {
  message: string;
}

export interface DependentCells {
  queries: string[];
  others: string[];
}

export interface DescribeStatement {
  sql: string;
  namespace?: string | null;
  session?: string | null;
  transaction?: string | null;
  cluster?: string | null;
}

export interface DescriptionRequest {
  doc?: string | null;
  owner?: string | null;
  tags?: string[] | null;
  columns?: Record<string, ColumnDescription> | null;
}

export interface Detail {
  code: "SYNTAX_ERROR" | "STATEMENT_NOT_SUPPORTED" | "FUNCTION_NOT_ALLOWED" | "TABLE_NOT_FOUND" | "COLUMN_NOT_FOUND" | "NAMESPACE_NOT_FOUND" | "NAMESPACE_NOT_EMPTY" | "IN_USE" | "ALREADY_EXISTS" | "TYPE_MISMATCH" | "VALUE_ERROR" | "CYCLIC_VIEW" | "AMBIGUOUS_FILTER" | "PRIMARY_KEY_MISSING" | "PRIMARY_KEY_NULL" | "PRIMARY_KEY_DUPLICATE" | "NULL_NOT_ALLOWED" | "CHECK_VIOLATION" | "UNIQUE_VIOLATION" | "BAD_INPUT_FILE" | "CORRUPT_DATA_FILE" | "BAD_REQUEST" | "INVALID_RESOURCE" | "RESOURCE_NOT_FOUND" | "BODY_TOO_LARGE" | "STATEMENT_TOO_LARGE" | "TOO_MANY_COLUMNS" | "RESULT_TOO_LARGE" | "OUT_OF_MEMORY" | "DISK_FULL" | "QUEUE_FULL" | "BACKLOG_FULL" | "RATE_LIMITED" | "BUDGET_EXCEEDED" | "OFFSET_OUT_OF_ORDER" | "PARTIALLY_APPLIED" | "DEADLINE_EXCEEDED" | "CANCELLED" | "QUERY_NOT_FOUND" | "UNAUTHENTICATED" | "SCOPE_REFUSED" | "PERMISSION_DENIED" | "COMMIT_CONFLICT" | "TRANSACTION_NOT_FOUND" | "COMMIT_STATE_UNKNOWN" | "UNAVAILABLE" | "PORT_IN_USE" | "DATA_FOLDER_IN_USE" | "DATA_FOLDER_UNUSABLE" | "INVALID_CONFIGURATION" | "INTERNAL";
  message: string;
  hint?: string | null;
  line?: number | null;
  column?: number | null;
  length?: number | null;
  queryId?: string | null;
}

export interface DirectoryResponse {
  users: DirectoryUser[];
  roles: DirectoryRole[];
  truncated: boolean;
}

export interface DirectoryRole {
  id: string;
  name: string;
}

export interface DirectoryTable {
  schema?: string | null;
  name: string;
  path?: string | null;
}

export interface DirectoryUser {
  id: string;
  name: string;
  displayName: string;
  hasEmail: boolean;
}

export interface DraftResponse {
  slug: string;
}

export interface DrillRequest {
  view?: ChartDataRequest | null;
  steps?: DrillStep[] | null;
  rows?: boolean | null;
}

export interface DrillResponse {
  query: StructuredQuery;
  sql: string;
  formats: ColumnFormats;
  omittedFilters: string[];
}

export interface DrillStep {
  mark: Mark;
  by?: QueryDimension | null;
}

export interface DynamicTableInfo {
  state: DynamicTableState;
  query: string;
  targetLagSeconds: number;
  lagSeconds: number;
  suspended: boolean;
  cluster?: string | null;
  author: string;
  lastRefreshEpochMillis?: number | null;
  refreshMillis?: number | null;
  refreshMode?: RefreshMode | null;
  refreshReason?: string | null;
  error?: string | null;
}

export type DynamicTableState = "ACTIVE" | "SUSPENDED" | "FAILED" | "UPSTREAM_FAILED";

export interface EffectiveCalendar {
  timeZone: string;
  weekStart: WeekStart;
  fiscalYearStartMonth: number;
}

export interface ErrorBody {
  error: Detail;
}

export type ExportFormat = "CSV" | "XLSX" | "PARQUET";

export interface ExportRequest {
  sql?: string | null;
  format?: ExportFormat | null;
  name?: string | null;
  namespace?: string | null;
  cluster?: string | null;
  parameters?: (string | number | boolean | null)[] | null;
  timeZone?: string | null;
}

export interface ExportedFile {
  name: string;
  format: ExportFormat;
  bytes: number;
  rows: number;
  expiresEpochMillis: number;
  warnings: string[];
}

export interface FieldValuesRequest {
  query: StructuredQuery;
  namespace?: string | null;
  cluster?: string | null;
  field: string;
  search?: string | null;
  limit?: number | null;
  calendar?: CalendarSettings | null;
  sourceSql?: string | null;
}

export interface FileColumn {
  name: string;
  type: string;
  tableColumn?: string | null;
}

export interface FileEntry {
  path: string;
  rows?: number | null;
  bytes: number;
  rowGroups?: number | null;
  min: Record<string, string>;
  max: Record<string, string>;
}

export interface FileNote {
  message: string;
  option?: string | null;
  refuses: boolean;
  value?: string | null;
  text?: string | null;
  statement?: string | null;
}

export interface FilePreview {
  format: string;
  options: Record<string, string>;
  sheets: string[];
  columns: FileColumn[];
  rows: string[][];
  notes: FileNote[];
}

export interface FilterOption {
  value?: string | null;
  count: number;
}

export interface FilterOptions {
  type: string;
  values: FilterOption[];
  truncated: boolean;
  min?: string | null;
  max?: string | null;
}

export interface FilterValue {
  values?: (string | number | boolean | null)[] | null;
  min?: string | number | boolean | null;
  max?: string | number | boolean | null;
  exclude?: boolean | null;
}

export interface FolderGrantList {
  path: string;
  recipients: SharingRecipient[];
}

export interface FolderSharing {
  path: string;
  restricted: boolean;
  lists: FolderGrantList[];
  editable: boolean;
}

export interface FolderSharingRequest {
  grants: SharingGrant[];
}

export interface FrequentQuery {
  sql: string;
  reads: number;
  lastEpochMillis: number;
  users: string[];
}

export interface FrequentValue {
  value: string;
  count: number;
}

export interface Freshness {
  snapshotEpochMillis?: number | null;
  cacheHit: boolean;
  hiddenSources?: boolean | null;
}

export interface GrantCheck {
  problems: string[];
  warnings: string[];
  visibleRows?: number | null;
  totalRows?: number | null;
}

export interface GrantEntry {
  object: string;
  privileges: ("SELECT" | "INSERT" | "UPDATE" | "DELETE" | "CREATE" | "ALTER" | "DROP" | "NATIVE_QUERY" | "READ_FILES" | "WRITE_FILES")[];
  rowFilter?: string | null;
  columnMasks?: Record<string, string> | null;
}

export interface GuestEntry {
  id: string;
  dashboard: string;
  role: string;
  sites: string[];
  createdBy: string;
  expiresEpochMillis: number;
  active: boolean;
  allowHistory: boolean;
  attributes: Record<string, string[]>;
}

export interface GuestList {
  tokens: GuestEntry[];
  truncated: boolean;
}

export interface GuestRequest {
  role: string;
  sites: string[];
  lifetimeSeconds?: number | null;
  allowHistory?: boolean | null;
  attributes?: Record<string, unknown> | null;
}

export interface GuestResponse {
  url: string;
  expiresEpochMillis: number;
}

export interface HistoryTotals {
  queries: number;
  failedQueries: number;
  cacheHits: number;
  totalMicros: number;
  cpuMicros: number;
  bytesRead: number;
}

export type HitKind = "dashboard" | "notebook" | "table" | "column" | "chart" | "cell" | "person" | "model" | "query";

export interface HomeResponse {
  recent: ContentItem[];
  favourites: ContentItem[];
  attention: AttentionItem[];
  tables: number;
  firstVisit: boolean;
  shared: ContentItem[];
  popular: ContentItem[];
  reports: ReportSummary[];
}

export interface InvitationPreview {
  user: string;
  displayName: string;
  invitedBy: string;
  expiresEpochMillis: number;
}

export interface InvitationRequest {
  lifetimeSeconds?: number | null;
  mail?: boolean | null;
}

export interface InvitationSecret {
  secret: string;
}

export interface JobResponse {
  id: string;
  kind: string;
  subject: string;
  principal: string;
  state: JobState;
  stopping: boolean;
  attempt: number;
  attemptsMax: number;
  percent: number;
  message: string;
  file?: ExportedFile | null;
  error?: Detail | null;
  worker?: string | null;
  createdEpochMillis: number;
  dueEpochMillis: number;
  startedEpochMillis?: number | null;
  endedEpochMillis?: number | null;
}

export type JobState = "QUEUED" | "RUNNING" | "SUCCEEDED" | "FAILED" | "CANCELLED";

export interface JoinedTable {
  table: string;
  roles: string[];
  hasEffect: boolean;
  outerJoined: boolean;
  notices: string[];
}

export type Kind = "DASHBOARD" | "NOTEBOOK" | "REPORT" | "CONSOLE" | "CLI" | "REST" | "FLIGHT_SQL" | "POSTGRES" | "MCP" | "PREVIEW" | "WEB" | "EXPORT" | "JOB" | "SYSTEM";

export interface LineageColumn {
  column: string;
  from: string[];
}

export interface LineageConsumer {
  kind: ContentKind;
  slug: string;
  title: string;
  tables: string[];
}

export interface LineageResponse {
  table: string;
  from: LineageStep[];
  to: LineageStep[];
  consumers: LineageConsumer[];
  complete: boolean;
}

export interface LineageStep {
  target: string;
  source: string;
  distance: number;
  columns?: LineageColumn[] | null;
  user?: string | null;
  epochMillis?: number | null;
  sql?: string | null;
}

export interface LinkRequest {
  view?: ChartDataRequest | null;
  mark?: Mark | null;
}

export interface ListItem {
  kind: ContentKind;
  slug: string;
  title: string;
  owner?: string | null;
}

export interface ListMove {
  position: number;
}

export interface ListRequest {
  title: string;
  description?: string | null;
}

export interface ListResponse {
  id: string;
  title: string;
  description: string;
  owner: string;
  visibility: Visibility;
  recipients: number;
  editable: boolean;
  items: ListItem[];
  hiddenItems: number;
}

export interface Mark {
  values?: Record<string, unknown> | null;
  other?: string[] | null;
  measure?: string | null;
}

export interface MarkColumn {
  name: string;
  grain?: string | null;
  binWidth?: number | null;
}

export interface MetricAliasResponse {
  name: string;
}

export interface Model {
  spec: ModelSpec;
  status?: {
    conditions?: {
      lastTransitionTime: string;
      message: string;
      observedGeneration?: number;
      reason: string;
      status: string;
      type: string;
    }[];
    joins?: {
      name?: string;
      tables?: string[];
    }[];
    lastError?: string;
    measures?: number;
    observedGeneration?: number;
    url?: string;
  };
  metadata: {
    name: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    generateName?: string;
    generation?: number;
    uid?: string;
    resourceVersion?: string;
    selfLink?: string;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    deletionGracePeriodSeconds?: number;
    finalizers?: string[];
    ownerReferences?: (Record<string, unknown>)[];
    managedFields?: (Record<string, unknown>)[];
  };
  apiVersion: "weir.dev/v1alpha1";
  kind: "Model";
}

export interface ModelResponse {
  slug: string;
  resource: Model;
  version: number;
  owner: string;
  editable: boolean;
  problems: string[];
  usedBy: UsedBy[];
  warnings: string[];
}

export interface ModelSpec {
  columns?: {
    description?: string;
    expression: string;
    name: string;
  }[];
  description?: string;
  fields?: {
    description?: string;
    format?: {
      compact?: boolean;
      decimals?: number;
      kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
      unit?: string;
    };
    hidden?: boolean;
    name: string;
    title?: string;
  }[];
  grants?: {
    privileges: ("Select" | "Update")[];
    role?: string;
    user?: string;
  }[];
  joins?: {
    keys: {
      column: string;
      field: string;
    }[];
    name: string;
    table: string;
    title?: string;
  }[];
  measures?: {
    aggregate?: "Average" | "Count" | "CountDistinct" | "Max" | "Median" | "Min" | "P25" | "P75" | "P90" | "Sum";
    description?: string;
    expression?: string;
    field?: string;
    filters?: {
      binWidth?: number;
      field?: string;
      grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
      group?: string;
      max?: string;
      measure?: string;
      min?: string;
      operator: "Contains" | "DateRange" | "EndsWith" | "GreaterThan" | "In" | "IsNotNull" | "IsNull" | "LessThan" | "NotContains" | "NotIn" | "Range" | "StartsWith";
      values?: string[];
      withNull?: boolean;
    }[];
    format?: {
      compact?: boolean;
      decimals?: number;
      kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
      unit?: string;
    };
    hidden?: boolean;
    name: string;
    ratio?: {
      denominator: string;
      numerator: string;
    };
    title?: string;
  }[];
  namespace?: string;
  table: string;
  title: string;
  visibility?: "Everyone" | "Private";
  warehouseRef: {
    name: string;
    namespace?: string;
  };
}

export interface ModelSummary {
  slug: string;
  title: string;
  tables: string[];
  updatedEpochMillis: number;
  owner: string;
}

export interface ModelWarnings {
  warnings: string[];
  updates: string[];
}

export interface NewInvitationResponse {
  url: string;
  expiresEpochMillis: number;
  warnings: string[];
  mailedTo?: string | null;
  mailProblem?: string | null;
}

export interface NewTokenResponse {
  id: string;
  token: string;
  user: string;
  label: string;
  createdEpochMillis: number;
  expiresEpochMillis: number;
  warnings: string[];
}

export interface NewUserRequest {
  name: string;
  displayName?: string | null;
  email?: string | null;
  admin?: boolean | null;
  roles?: string[] | null;
  attributes?: Record<string, unknown> | null;
}

export interface NextRuns {
  epochMillis: number[];
}

export interface Notebook {
  spec: NotebookSpec;
  status?: {
    cells?: number;
    conditions?: {
      lastTransitionTime: string;
      message: string;
      observedGeneration?: number;
      reason: string;
      status: string;
      type: string;
    }[];
    lastError?: string;
    lastRunState?: string;
    lastRunTime?: string;
    nextRunTime?: string;
    observedGeneration?: number;
    url?: string;
  };
  metadata: {
    name: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    generateName?: string;
    generation?: number;
    uid?: string;
    resourceVersion?: string;
    selfLink?: string;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    deletionGracePeriodSeconds?: number;
    finalizers?: string[];
    ownerReferences?: (Record<string, unknown>)[];
    managedFields?: (Record<string, unknown>)[];
  };
  apiVersion: "weir.dev/v1alpha1";
  kind: "Notebook";
}

export interface NotebookResponse {
  slug: string;
  resource: Notebook;
  favourite: boolean;
  version: number;
  owner: string;
  editable: boolean;
}

export interface NotebookRunResponse {
  job: string;
  owner: string;
  succeeded: boolean;
  startedEpochMillis: number;
  endedEpochMillis: number;
  cells: CellRun[];
}

export interface NotebookRunSummary {
  job: string;
  startedEpochMillis: number;
  endedEpochMillis: number;
  failure?: string | null;
}

export interface NotebookSpec {
  after?: string[];
  cells: {
    chart?: {
      columns?: {
        bar?: boolean;
        format?: {
          compact?: boolean;
          decimals?: number;
          kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
          unit?: string;
        };
        name: string;
        title?: string;
      }[];
      display?: {
        cellColors?: {
          column: string;
          rules?: {
            color: "Amber" | "Blue" | "Gray" | "Green" | "Red";
            operator: "AtLeast" | "AtMost" | "Equal" | "GreaterThan" | "LessThan";
            text?: string;
            value?: number;
          }[];
          scale?: "Diverging" | "Sequential";
        }[];
        colors?: {
          color: string;
          value: string;
        }[];
        gauge?: {
          shape?: "Arc" | "Bar";
          target?: number;
        };
        labels?: boolean;
        map?: string;
        measures?: {
          axis?: "Primary" | "Secondary";
          color?: string;
          column: string;
          format?: {
            compact?: boolean;
            decimals?: number;
            kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
            unit?: string;
          };
          mark?: "Bar" | "Line";
          title?: string;
        }[];
        percent?: boolean;
        secondaryAxis?: {
          max?: number;
          min?: number;
          title?: string;
        };
        xAxis?: {
          max?: number;
          min?: number;
          title?: string;
        };
        yAxis?: {
          max?: number;
          min?: number;
          title?: string;
        };
      };
      encoding?: {
        color?: string;
        columns?: string[];
        compare?: string;
        label?: string;
        series?: string;
        size?: string;
        value?: string;
        values?: string[];
        x?: string;
        y?: string[];
      };
      format?: {
        compact?: boolean;
        decimals?: number;
        kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
        unit?: string;
      };
      horizontal?: boolean;
      limit?: number;
      query: string;
      stacked?: boolean;
      structuredQuery?: {
        dimensions?: {
          binWidth?: number;
          field: string;
          grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
          name?: string;
          top?: {
            ascending?: boolean;
            by?: string;
            count: number;
            other?: boolean;
          };
        }[];
        filters?: {
          binWidth?: number;
          field?: string;
          grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
          group?: string;
          max?: string;
          measure?: string;
          min?: string;
          operator: "Contains" | "DateRange" | "EndsWith" | "GreaterThan" | "In" | "IsNotNull" | "IsNull" | "LessThan" | "NotContains" | "NotIn" | "Range" | "StartsWith";
          values?: string[];
          withNull?: boolean;
        }[];
        limit?: number;
        measures?: {
          aggregate?: "Average" | "Count" | "CountDistinct" | "Max" | "Median" | "Min" | "P25" | "P75" | "P90" | "Sum";
          calculation?: "Change" | "MovingAverage" | "PercentChange" | "PreviousPeriod" | "RunningTotal" | "Share";
          field?: string;
          measure?: string;
          name?: string;
          periods?: number;
          within?: string[];
        }[];
        sort?: {
          by: string;
          descending?: boolean;
          total?: string;
        }[];
        totals?: {
          columns?: string[];
          subtotals?: boolean;
        };
        ungrouped?: boolean;
      };
      subtitle?: string;
      threshold?: number;
      title?: string;
      type: "Area" | "Bar" | "BigNumber" | "BoxPlot" | "Calendar" | "Funnel" | "Gauge" | "HeatMap" | "Histogram" | "Line" | "Pie" | "PivotTable" | "PointMap" | "RegionMap" | "Sankey" | "Scatter" | "Table" | "Text" | "TimeSeries" | "Treemap";
    };
    name: string;
    sql?: string;
    text?: string;
    type: "Chart" | "Query" | "Text";
  }[];
  computeClusterRef?: {
    name: string;
  };
  description?: string;
  folder?: string;
  grants?: {
    privileges: ("Select" | "Update")[];
    role?: string;
    user?: string;
  }[];
  namespace?: string;
  parameters?: {
    default?: string;
    name: string;
    options?: string[];
    optionsSql?: string;
    type: "Boolean" | "Date" | "Number" | "Text" | "Timestamp";
  }[];
  schedule?: {
    cron: string;
    timeZone?: string;
  };
  template?: boolean;
  title: string;
  visibility?: "Everyone" | "Private";
  warehouseRef: {
    name: string;
    namespace?: string;
  };
}

export interface NotebookSummary {
  slug: string;
  title: string;
  cells: number;
  favourite: boolean;
  updatedEpochMillis: number;
  ready: boolean;
  message?: string | null;
  owner: string;
}

export interface OidcAuthorizationRequest {
  redirectUri: string;
}

export interface OidcAuthorizationResponse {
  authorizationUrl: string;
  state: string;
  codeVerifier: string;
}

export interface OidcStatusResponse {
  enabled: boolean;
  failure?: Detail | null;
}

export interface OidcTokenRequest {
  redirectUri: string;
  codeVerifier: string;
  callbackQuery: string;
}

export interface OpenBaseTable {
  table: string;
  models: string[];
  message: string;
  rowFilter?: string | null;
  grants: number[];
}

export interface Origin {
  kind: Kind;
  name?: string | null;
  part?: string | null;
}

export type Outcome = "created" | "configured" | "unchanged";

export interface PatchRequest {
  file?: SourceFile | null;
}

export interface PatchResponse {
  path: string;
  patch: string;
}

export type PeriodGrain = "Year" | "Quarter" | "Month" | "Week" | "Day" | "Hour";

export interface PersonResponse {
  name: string;
  displayName: string;
}

export type Phase = "Pending" | "Ready" | "Failed";

export interface PinnedTable {
  name: string;
  snapshotId?: string | null;
  committedEpochMillis?: number | null;
}

export interface PodTimeReading {
  sinceEpochMillis: number;
  timeEpochMillis: number;
  podSeconds: number;
  coreSeconds: number;
}

export interface PreviewRequest {
  dashboard?: string | null;
  models?: string[] | null;
}

export interface PriceRequest {
  cpuHour: number;
  currency: string;
}

export interface ProposalRequest {
  message: string;
}

export interface ProposalResponse {
  branch: string;
  commit: string;
}

export interface QueryDimension {
  binWidth?: number;
  field: string;
  grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
  name?: string;
  top?: {
    ascending?: boolean;
    by?: string;
    count: number;
    other?: boolean;
  };
}

export interface QueryDrillRequest {
  chart: StructuredQueryRequest;
  steps?: DrillStep[] | null;
  rows?: boolean | null;
}

export interface QueryStage {
  id: number;
  nodes: number;
  splits: number;
  rowsRead: number;
  bytesRead: number;
  cpuMicros: number;
}

export type QueryState = "QUEUED" | "PLANNING" | "RUNNING" | "SUCCEEDED" | "FAILED" | "CANCELLED";

export interface QueryStats {
  cacheHit: boolean;
  queuedMicros: number;
  planMicros: number;
  runMicros: number;
  totalMicros: number;
  cpuMicros: number;
  rowsReturned: number;
  bytesReturned: number;
  rowsRead: number;
  bytesRead: number;
  bytesFetched: number;
  rowsTotal: number;
  filesRead: number;
  filesTotal: number;
  percent: number;
  truncated: boolean;
  tables: PinnedTable[];
  stages?: QueryStage[] | null;
  filesStreamed?: number | null;
  rollup?: RollupUse | null;
}

export interface QueryStatus {
  id: string;
  sql: string;
  principal: string;
  origin: Origin;
  state: QueryState;
  statementKind?: string | null;
  columns: ResultColumn[];
  stats: QueryStats;
  error?: Detail | null;
  submittedEpochMillis: number;
  warnings: string[];
  warningCodes?: string[] | null;
}

export interface QueueDepth {
  waiting: number;
  running: number;
  oldestMillis: number;
}

export type ReaderKind = "dashboard" | "notebook" | "report" | "query";

export interface ReadingObject {
  kind: ReaderKind;
  slug: string;
  title: string;
  reads?: number | null;
  lastEpochMillis?: number | null;
}

export interface ReadingUser {
  user: string;
  reads: number;
  lastEpochMillis: number;
}

export type RefreshMode = "INCREMENTAL" | "FULL";

export interface RejectedRow {
  row: number;
  reason: string;
}

export type RelationType = "TABLE" | "VIEW";

export interface Report {
  spec: ReportSpec;
  status?: {
    alerting?: boolean;
    conditions?: {
      lastTransitionTime: string;
      message: string;
      observedGeneration?: number;
      reason: string;
      status: string;
      type: string;
    }[];
    cost?: {
      amount?: number;
      cpuSeconds?: number;
      currency?: string;
      days?: number;
      queries?: number;
    };
    lastError?: string;
    lastRunState?: string;
    lastRunTime?: string;
    nextRunTime?: string;
    observedGeneration?: number;
    sent?: number;
  };
  metadata: {
    name: string;
    namespace?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    generateName?: string;
    generation?: number;
    uid?: string;
    resourceVersion?: string;
    selfLink?: string;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    deletionGracePeriodSeconds?: number;
    finalizers?: string[];
    ownerReferences?: (Record<string, unknown>)[];
    managedFields?: (Record<string, unknown>)[];
  };
  apiVersion: "weir.dev/v1alpha1";
  kind: "Report";
}

export type ReportFormat = "Png" | "Pdf" | "Csv" | "Excel" | "Html";

export interface ReportResponse {
  slug: string;
  resource: Report;
  version: number;
  owner: string;
  editable: boolean;
  runs: ReportRunResponse[];
  contentError?: string | null;
  suspension?: string | null;
}

export interface ReportRunResponse {
  job: string;
  state: State;
  startedEpochMillis: number;
  endedEpochMillis: number;
  alerting?: boolean | null;
  sent: number;
  message: string;
}

export interface ReportSpec {
  after?: string[];
  computeClusterRef?: {
    name: string;
  };
  condition?: {
    chart?: string;
    column?: string;
    onlyOnChange?: boolean;
    operator: "Above" | "AtLeast" | "AtMost" | "Below" | "Equal" | "NotEqual";
    sql?: string;
    threshold: number;
  };
  content: {
    chart?: string;
    dashboardRef?: {
      name: string;
    };
    filters?: Record<string, string>;
    grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
    notebookRef?: {
      name: string;
    };
    sql?: string;
  };
  failuresTo?: string;
  format?: "Csv" | "Excel" | "Html" | "Pdf" | "Png";
  locale?: string;
  namespace?: string;
  recipients: {
    bucket?: {
      prefix: string;
    };
    mail?: {
      subject?: string;
      to?: string[];
      users?: string[];
    };
    webhook?: {
      type?: "Json" | "Slack" | "Teams";
      url?: string;
      urlSecretRef?: {
        key: string;
        name: string;
      };
    };
  }[];
  schedule?: {
    cron: string;
    timeZone?: string;
  };
  suspend?: boolean;
  title: string;
  warehouseRef: {
    name: string;
    namespace?: string;
  };
}

export interface ReportSummary {
  slug: string;
  title: string;
  owner: string;
  dashboard?: string | null;
  notebook?: string | null;
  alert: boolean;
  suspended: boolean;
  nextEpochMillis?: number | null;
  lastRun?: ReportRunResponse | null;
}

export interface ReportingSettings {
  mailConfigured: boolean;
}

export interface ResolveRequest {
  resolved: boolean;
}

export interface ResolvedLink {
  title: string;
  path?: string | null;
  omitted: string[];
  problem?: string | null;
}

export interface ResourceList {
  items: ResourceSummary[];
}

export interface ResourceSummary {
  kind: string;
  namespace: string;
  name: string;
  phase: Phase;
  reason: string;
  message: string;
}

export interface RestoredObject {
  kind: ContentKind;
  slug: string;
  title: string;
  renamed: boolean;
}

export interface ResultColumn {
  name: string;
  type: string;
  nullable: boolean;
}

export interface ResultPage {
  columns: ResultColumn[];
  offset: number;
  rows: unknown[][];
  rowCount: number;
  complete: boolean;
}

export interface ResumedReports {
  reports: number;
}

export interface RoleCheck {
  grants: GrantCheck[];
  openTables: OpenBaseTable[];
}

export interface RoleRequest {
  members: string[];
  grants: GrantEntry[];
}

export interface RoleResponse {
  name: string;
  members: string[];
  grants: GrantEntry[];
  version: number;
  managed: boolean;
  closedTables?: ClosedTableEntry[] | null;
  warnings?: string[] | null;
}

export interface RollupUse {
  used: boolean;
  detail: string;
}

export interface RowReceipt {
  accepted: number;
  rejected: number;
  rejections: RejectedRow[];
  duplicate: boolean;
  visible: boolean;
  warning?: string | null;
}

export interface RowsResponse {
  columns: ResultColumn[];
  rows: unknown[][];
  truncated: boolean;
  totalRows?: number | null;
  stats: QueryStats;
  queryId: string;
  freshness: Freshness;
  ignoredFilters?: string[] | null;
  ignoredCrossFilters?: string[] | null;
  notices?: string[] | null;
  comparedRanges?: ComparedRange[] | null;
  ambiguousTables?: string[] | null;
  joinFilters?: string[] | null;
}

export interface SampleData {
  tables: string[];
  model?: string | null;
  dashboard?: string | null;
}

export interface SavedQueryRequest {
  title: string;
  sql: string;
  shared: boolean;
  parameters?: ConsoleParameter[] | null;
}

export interface SavedQueryResponse {
  id: string;
  title: string;
  sql: string;
  parameters: ConsoleParameter[];
  shared: boolean;
  owner: string;
  editable: boolean;
  updatedEpochMillis: number;
}

export interface SearchHit {
  kind: HitKind;
  slug: string;
  part: string;
  title: string;
  detail: string;
  titleParts: TextPart[];
  excerpt: TextPart[];
}

export interface SearchRebuild {
  objects: number;
}

export interface SessionRequest {
  token: string;
}

export interface SessionResponse {
  tenant: string;
  principal: string;
  displayName: string;
  roles: string[];
  admin: boolean;
  attributesDigest?: string | null;
  version: string;
  viewAs?: ViewAsStatus | null;
}

export interface SharingGrant {
  user?: string | null;
  role?: string | null;
  editor: boolean;
}

export interface SharingRecipient {
  grant: SharingGrant;
  displayName: string;
  exists: boolean;
  missingTables: string[];
}

export interface SharingRequest {
  visibility: Visibility;
  grants: SharingGrant[];
}

export interface SharingResponse {
  visibility: Visibility;
  recipients: SharingRecipient[];
  owner: string;
  managed: boolean;
  editable: boolean;
  unsharedModels: UnsharedModel[];
}

export interface SignInLinkPreview {
  user: string;
  displayName: string;
}

export interface SignInLinkRequest {
  email: string;
}

export interface SignInLinkSecret {
  secret: string;
}

export interface SignInLinkSettings {
  enabled: boolean;
  lifetimeMinutes: number;
}

export interface SnapshotEntry {
  id: string;
  parentId?: string | null;
  committedEpochMillis: number;
  operation: string;
  addedRows?: number | null;
  deletedRows?: number | null;
  totalRows?: number | null;
  addedFiles?: number | null;
  totalFiles?: number | null;
  current: boolean;
}

export interface SourceField {
  name: string;
  type: string;
  description?: string | null;
  joined: boolean;
  calculated: boolean;
  title?: string | null;
  format?: ValueFormat | null;
  hidden?: boolean | null;
}

export interface SourceFields {
  fields: SourceField[];
  measures: SourceMeasure[];
  titles?: Record<string, string> | null;
}

export interface SourceFile {
  path: string;
  text: string;
}

export interface SourceMeasure {
  name: string;
  title?: string | null;
  description?: string | null;
  format?: ValueFormat | null;
  hidden?: boolean | null;
}

export interface SqlAnalysis {
  marks: ChartMarks;
  query?: StructuredQuery | null;
}

export interface SqlAnalysisRequest {
  sql: string;
}

export interface StandaloneStatement {
  sql: string;
  parameters: string[];
  timeZone: string;
}

export interface StartedCell {
  query: QueryStatus;
  reads: Record<string, string>;
  values: Record<string, string>;
  lettersAhead: number;
}

export type State = "SENT" | "QUIET" | "FAILED";

export interface StatementDescription {
  kind: string;
  columns: ResultColumn[];
  parameterTypes: string[];
  tables: string[];
  tableColumns?: Record<string, string[]> | null;
  guesses: Record<string, TypeGuess>;
}

export interface StatusResponse {
  ready: boolean;
  parts: ComponentStatus[];
}

export interface StreamChange {
  message: string;
  warnings: string[];
}

export interface StreamOverview {
  name: string;
  source?: string | null;
  clusters: string[];
  phase: string;
  lagSeconds?: number | null;
  backlog?: number | null;
  error?: string | null;
}

export interface StreamResponse {
  name: string;
  source: string;
  settings: Record<string, unknown>;
  managedBy?: string | null;
  phase: string;
  lagSeconds?: number | null;
  appliedRows: number;
  rejectedRows: number;
  lastRejection?: string | null;
  error?: string | null;
  hint?: string | null;
  warnings: string[];
  tables: StreamTable[];
  tableCount: number;
  foreignSlot?: string | null;
}

export interface StreamTable {
  source: string;
  target: string;
  phase: string;
  error?: string | null;
  hint?: string | null;
}

export interface StructuredQuery {
  dimensions?: {
    binWidth?: number;
    field: string;
    grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
    name?: string;
    top?: {
      ascending?: boolean;
      by?: string;
      count: number;
      other?: boolean;
    };
  }[];
  filters?: {
    binWidth?: number;
    field?: string;
    grain?: "Day" | "Hour" | "HourOfDay" | "Month" | "MonthOfYear" | "Quarter" | "Week" | "Weekday" | "Year";
    group?: string;
    max?: string;
    measure?: string;
    min?: string;
    operator: "Contains" | "DateRange" | "EndsWith" | "GreaterThan" | "In" | "IsNotNull" | "IsNull" | "LessThan" | "NotContains" | "NotIn" | "Range" | "StartsWith";
    values?: string[];
    withNull?: boolean;
  }[];
  limit?: number;
  measures?: {
    aggregate?: "Average" | "Count" | "CountDistinct" | "Max" | "Median" | "Min" | "P25" | "P75" | "P90" | "Sum";
    calculation?: "Change" | "MovingAverage" | "PercentChange" | "PreviousPeriod" | "RunningTotal" | "Share";
    field?: string;
    measure?: string;
    name?: string;
    periods?: number;
    within?: string[];
  }[];
  model?: string;
  sort?: {
    by: string;
    descending?: boolean;
    total?: string;
  }[];
  table?: string;
  totals?: {
    columns?: string[];
    subtotals?: boolean;
  };
  ungrouped?: boolean;
}

export interface StructuredQueryRequest {
  query?: StructuredQuery | null;
  namespace?: string | null;
  cluster?: string | null;
  rowsMax?: number | null;
  calendar?: CalendarSettings | null;
  sourceSql?: string | null;
  markIncomplete?: boolean | null;
  chartType?: ChartType | null;
}

export interface SubmitQuery {
  sql: string;
  parameters?: (string | number | boolean | null)[] | null;
  namespace?: string | null;
  cluster?: string | null;
  asOf?: string | null;
  timeoutMillis?: number | null;
  rowsMax?: number | null;
  cache?: boolean | null;
  origin?: "CONSOLE" | "CLI" | "REST" | "PREVIEW" | null;
  async?: boolean | null;
  session?: string | null;
  transaction?: string | null;
  timeZone?: string | null;
  onlyIfRunning?: boolean | null;
}

export interface SubscriberCheck {
  report?: string | null;
  dashboard?: string | null;
  notebook?: string | null;
  users?: string[] | null;
}

export interface SubscriberResponse {
  name: string;
  state: SubscriberState;
}

export type SubscriberState = "SUBSCRIBED" | "UNSUBSCRIBED" | "REMOVED" | "INACTIVE" | "NO_ACCESS" | "NO_ADDRESS";

export interface SubscriptionRequest {
  subscribed?: boolean | null;
}

export interface SubscriptionResponse {
  slug: string;
  title: string;
  owner: string;
  format: ReportFormat;
  alert: boolean;
  suspended: boolean;
  cron?: string | null;
  timeZone?: string | null;
  nextEpochMillis?: number | null;
  state: SubscriberState;
  link?: string | null;
}

export interface TableColumn {
  id: number;
  name: string;
  type: string;
  nullable: boolean;
  key: boolean;
  doc?: string | null;
  docManaged: boolean;
  tags: string[];
  min?: string | null;
  max?: string | null;
  nullCount?: number | null;
  bytes?: number | null;
}

export interface TableReadersResponse {
  days: number;
  reads: number;
  users: ReadingUser[];
  objects: ReadingObject[];
  queries: FrequentQuery[];
}

export interface TableResponse {
  namespace: string;
  name: string;
  kind: RelationType;
  doc?: string | null;
  docManaged: boolean;
  owner?: string | null;
  tags: string[];
  editable: boolean;
  columns: TableColumn[];
  primaryKey: string[];
  sortOrder: string[];
  partitioning: string[];
  rows?: number | null;
  bytes: number;
  files: number;
  snapshots: number;
  location?: string | null;
  uuid: string;
  formatVersion: number;
  updatedEpochMillis: number;
  usedBy: UsedBy[];
  properties: Record<string, string>;
  sql?: string | null;
  dynamic?: DynamicTableInfo | null;
}

export interface TextPart {
  text: string;
  found: boolean;
}

export interface TokenRequest {
  user?: string | null;
  lifetimeSeconds?: number | null;
  label?: string | null;
}

export interface TokenResponse {
  id: string;
  user: string;
  label: string;
  createdEpochMillis: number;
  expiresEpochMillis?: number | null;
  revokedIssuers: string[];
}

export interface TrashItem {
  id: string;
  kind: ContentKind;
  slug: string;
  title: string;
  owner: string;
  deletedBy: string;
  deletedEpochMillis: number;
  expiresEpochMillis: number;
  warning?: string | null;
}

export interface TrashRequest {
  kind: ContentKind;
  slug: string;
}

export interface TrashResponse {
  items: TrashItem[];
  retentionDays: number;
}

export type TypeGuess = "NUMBER" | "ROUNDING_NUMBER" | "LOCAL_TIMESTAMP" | "UNCHECKED";

export interface UnsharedModel {
  slug: string;
  title: string;
  owner: string;
  inSql: boolean;
  everyone: boolean;
  recipients: SharingGrant[];
  managed: boolean;
  editable: boolean;
}

export interface UploadTargets {
  namespaces: string[];
  tables: string[];
}

export interface UsageGroup {
  key: string;
  slug?: string | null;
  title?: string | null;
  usage: UsageMeasures;
}

export interface UsageMeasures {
  queries: number;
  failedQueries: number;
  cacheHits: number;
  unmeasuredQueries: number;
  rowsReturned: number;
  bytesScanned: number;
  cpuSeconds: number;
  cost?: number | null;
}

export interface UsagePrice {
  cpuHour: number;
  currency: string;
  managed: boolean;
}

export interface UsageResponse {
  from: string;
  to: string;
  timeZone: string;
  retentionDays: number;
  retentionCut: boolean;
  allUsers: boolean;
  price?: UsagePrice | null;
  total: UsageMeasures;
  groups: UsageGroup[];
  omittedGroups: number;
  days: UsageGroup[];
}

export interface UsedBy {
  kind: ContentKind;
  slug: string;
  title: string;
}

export interface UserChange {
  displayName?: string | null;
  email?: string | null;
  admin?: boolean | null;
  disabled?: boolean | null;
  addRoles?: string[] | null;
  removeRoles?: string[] | null;
  attributes?: Record<string, unknown> | null;
}

export interface UserResponse {
  name: string;
  displayName: string;
  email?: string | null;
  admin: boolean;
  groupAdmin: boolean;
  builtIn: boolean;
  disabled: boolean;
  singleSignOn: boolean;
  roles: string[];
  groupRoles: string[];
  attributes: Record<string, string[]>;
  claimAttributes: Record<string, string[]>;
  tokens: number;
  revokedIssuers: string[];
  invitationExpiresEpochMillis?: number | null;
}

export interface ValueBin {
  from: number;
  to: number;
  count: number;
}

export interface ValueFormat {
  compact?: boolean;
  decimals?: number;
  kind?: "Bytes" | "Date" | "Duration" | "Identifier" | "Money" | "Number" | "Percent";
  unit?: string;
}

export interface VersionResponse {
  version: number;
  savedBy: string;
  savedEpochMillis: number;
}

export interface ViewAsRequest {
  user?: string | null;
  role?: string | null;
}

export interface ViewAsStatus {
  name: string;
  role: boolean;
  expiresEpochMillis: number;
  ended: boolean;
}

export type Visibility = "Private" | "Everyone";

export interface WarmDashboardRequest {
  shown?: Record<string, ChartDataRequest> | null;
  hidden?: Record<string, ChartDataRequest> | null;
}

export interface WarmQueries {
  queries: string[];
  namespace?: string | null;
  cluster?: string | null;
}

export type WeekStart = "Monday" | "Tuesday" | "Wednesday" | "Thursday" | "Friday" | "Saturday" | "Sunday";

export interface WholeResource {
  apiVersion: string;
  kind: string;
  metadata: Record<string, unknown>;
  spec: Record<string, unknown>;
  status?: Record<string, unknown> | null;
  phase: Phase;
}

/** The path parameters, query parameters, request body and response of every operation. */
export interface Operations {
  'DELETE /budgets/{role}': {
    path: { role: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /catalog/{namespace}/{table}': {
    path: { namespace: string; table: string };
    query: { force?: boolean };
    body: undefined;
    response: undefined;
  };
  'DELETE /catalog/{namespace}/{table}/columns/{column}': {
    path: { column: string; namespace: string; table: string };
    query: { force?: boolean };
    body: undefined;
    response: undefined;
  };
  'DELETE /certifications/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /connections/{name}': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /console/tabs/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /dashboards/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /dashboards/{slug}/guests': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /dashboards/{slug}/guests/{id}': {
    path: { id: string; slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /favourites/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /folders/sharing': {
    path: undefined;
    query: { path?: string };
    body: undefined;
    response: FolderSharing;
  };
  'DELETE /jobs/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: JobResponse;
  };
  'DELETE /lists/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /lists/{id}/hidden-items': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: ListResponse;
  };
  'DELETE /lists/{id}/items/{kind}/{slug}': {
    path: { id: string; kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: ListResponse;
  };
  'DELETE /models/{slug}': {
    path: { slug: string };
    query: { force?: boolean };
    body: undefined;
    response: undefined;
  };
  'DELETE /notebooks/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /notebooks/{slug}/comments/{id}': {
    path: { id: string; slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /queries/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /reports/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /resources/{kind}/{name}': {
    path: { kind: string; name: string };
    query: { namespace?: string };
    body: undefined;
    response: DeletedResource;
  };
  'DELETE /roles/{name}': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /sample-data': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /saved-queries/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /session': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /session/view-as': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /streams/{name}': {
    path: { name: string };
    query: { force?: boolean };
    body: undefined;
    response: StreamChange;
  };
  'DELETE /tokens/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /trash/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /usage/price': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /users/{name}': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /users/{name}/invitation': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'DELETE /users/{name}/tokens': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /activity': {
    path: undefined;
    query: { cluster?: string; from?: string; limit?: number; minMillis?: number; name?: string; offset?: number; origin?: string; q?: string; sort?: string; state?: string; to?: string; user?: string };
    body: undefined;
    response: ActivityResponse;
  };
  'GET /audit': {
    path: undefined;
    query: { action?: string; before?: string; from?: number; limit?: number; object?: string; outcome?: string; to?: number; user?: string };
    body: undefined;
    response: AuditResponse;
  };
  'GET /backup': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /backup/file': {
    path: undefined;
    query: { key?: string };
    body: undefined;
    response: undefined;
  };
  'GET /bill': {
    path: undefined;
    query: { by?: string; cluster?: string; from?: string; origin?: string; team?: string; to?: string; user?: string };
    body: undefined;
    response: BillResponse;
  };
  'GET /bill/clusters/{name}': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: PodTimeReading;
  };
  'GET /bill/csv': {
    path: undefined;
    query: { by?: string; cluster?: string; from?: string; origin?: string; team?: string; to?: string; user?: string };
    body: undefined;
    response: undefined;
  };
  'GET /budgets': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: BudgetUse[];
  };
  'GET /budgets/{role}': {
    path: { role: string };
    query: undefined;
    body: undefined;
    response: BudgetUse;
  };
  'GET /calendar': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: CalendarResponse;
  };
  'GET /catalog': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: CatalogResponse;
  };
  'GET /catalog/{namespace}/{table}': {
    path: { namespace: string; table: string };
    query: undefined;
    body: undefined;
    response: TableResponse;
  };
  'GET /catalog/{namespace}/{table}/columns/{column}/profile': {
    path: { column: string; namespace: string; table: string };
    query: undefined;
    body: undefined;
    response: ColumnProfileResponse;
  };
  'GET /catalog/{namespace}/{table}/files': {
    path: { namespace: string; table: string };
    query: { limit?: number; snapshot?: string };
    body: undefined;
    response: FileEntry[];
  };
  'GET /catalog/{namespace}/{table}/lineage': {
    path: { namespace: string; table: string };
    query: { depth?: number };
    body: undefined;
    response: LineageResponse;
  };
  'GET /catalog/{namespace}/{table}/readers': {
    path: { namespace: string; table: string };
    query: undefined;
    body: undefined;
    response: TableReadersResponse;
  };
  'GET /catalog/{namespace}/{table}/sample': {
    path: { namespace: string; table: string };
    query: { limit?: number };
    body: undefined;
    response: RowsResponse;
  };
  'GET /catalog/{namespace}/{table}/snapshots': {
    path: { namespace: string; table: string };
    query: { limit?: number };
    body: undefined;
    response: SnapshotEntry[];
  };
  'GET /certifications': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: CertificationResponse[];
  };
  'GET /clusters': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ClusterSummary[];
  };
  'GET /compute': {
    path: undefined;
    query: { cluster?: string };
    body: undefined;
    response: ComputeResponse;
  };
  'GET /compute/streams': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: StreamOverview[];
  };
  'GET /connections': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ConnectionResponse[];
  };
  'GET /console/tabs': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ConsoleTab[];
  };
  'GET /dashboards': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: DashboardSummary[];
  };
  'GET /dashboards/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: DashboardResponse;
  };
  'GET /dashboards/{slug}/charts/{chart}/fields': {
    path: { chart: string; slug: string };
    query: undefined;
    body: undefined;
    response: SourceFields;
  };
  'GET /dashboards/{slug}/filters/{filter}/options': {
    path: { filter: string; slug: string };
    query: { limit?: number; q?: string };
    body: undefined;
    response: FilterOptions;
  };
  'GET /dashboards/{slug}/guests': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: GuestEntry[];
  };
  'GET /dashboards/{slug}/thumbnail': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /dashboards/{slug}/versions': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: VersionResponse[];
  };
  'GET /dashboards/{slug}/versions/{version}': {
    path: { slug: string; version: number };
    query: undefined;
    body: undefined;
    response: Dashboard;
  };
  'GET /directory': {
    path: undefined;
    query: { limit?: number; q?: string };
    body: undefined;
    response: DirectoryResponse;
  };
  'GET /exports/{id}/file': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /folders': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: string[];
  };
  'GET /folders/sharing': {
    path: undefined;
    query: { path?: string };
    body: undefined;
    response: FolderSharing;
  };
  'GET /guests': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: GuestList;
  };
  'GET /home': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: HomeResponse;
  };
  'GET /jobs': {
    path: undefined;
    query: { limit?: number; state?: string };
    body: undefined;
    response: JobResponse[];
  };
  'GET /jobs/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: JobResponse;
  };
  'GET /lists': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ListResponse[];
  };
  'GET /lists/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: ListResponse;
  };
  'GET /lists/{id}/sharing': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: SharingResponse;
  };
  'GET /metric-aliases/{alias}': {
    path: { alias: string };
    query: undefined;
    body: undefined;
    response: MetricAliasResponse;
  };
  'GET /models': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ModelSummary[];
  };
  'GET /models/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: ModelResponse;
  };
  'GET /models/{slug}/fields': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: SourceFields;
  };
  'GET /models/{slug}/versions': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: VersionResponse[];
  };
  'GET /models/{slug}/versions/{version}': {
    path: { slug: string; version: number };
    query: undefined;
    body: undefined;
    response: Model;
  };
  'GET /notebooks': {
    path: undefined;
    query: { templates?: boolean };
    body: undefined;
    response: NotebookSummary[];
  };
  'GET /notebooks/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: NotebookResponse;
  };
  'GET /notebooks/{slug}/background': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: CellProgress[];
  };
  'GET /notebooks/{slug}/comments': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: CommentResponse[];
  };
  'GET /notebooks/{slug}/people': {
    path: { slug: string };
    query: { q?: string };
    body: undefined;
    response: PersonResponse[];
  };
  'GET /notebooks/{slug}/results': {
    path: { slug: string };
    query: { cell?: string };
    body: undefined;
    response: CellRun[];
  };
  'GET /notebooks/{slug}/run': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: NotebookRunResponse;
  };
  'GET /notebooks/{slug}/runs': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: NotebookRunSummary[];
  };
  'GET /notebooks/{slug}/versions': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: VersionResponse[];
  };
  'GET /notebooks/{slug}/versions/{version}': {
    path: { slug: string; version: number };
    query: undefined;
    body: undefined;
    response: Notebook;
  };
  'GET /oidc': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: OidcStatusResponse;
  };
  'GET /queries': {
    path: undefined;
    query: { limit?: number };
    body: undefined;
    response: QueryStatus[];
  };
  'GET /queries/{id}': {
    path: { id: string };
    query: { wait?: number };
    body: undefined;
    response: QueryStatus;
  };
  'GET /queries/{id}/events': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /queries/{id}/rows': {
    path: { id: string };
    query: { limit?: number; offset?: number };
    body: undefined;
    response: ResultPage;
  };
  'GET /reporting/next-runs': {
    path: undefined;
    query: { cron?: string; timeZone?: string };
    body: undefined;
    response: NextRuns;
  };
  'GET /reporting/settings': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ReportingSettings;
  };
  'GET /reports': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ReportSummary[];
  };
  'GET /reports/{slug}': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: ReportResponse;
  };
  'GET /reports/{slug}/file': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'GET /resources': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ResourceList;
  };
  'GET /resources/{kind}': {
    path: { kind: string };
    query: undefined;
    body: undefined;
    response: ResourceList;
  };
  'GET /resources/{kind}/{name}': {
    path: { kind: string; name: string };
    query: { namespace?: string };
    body: undefined;
    response: WholeResource;
  };
  'GET /roles': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: RoleResponse[];
  };
  'GET /roles/{name}': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: RoleResponse;
  };
  'GET /sample-data': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SampleData;
  };
  'GET /saved-queries': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SavedQueryResponse[];
  };
  'GET /saved-queries/{id}': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: SavedQueryResponse;
  };
  'GET /schedule-warnings': {
    path: undefined;
    query: { notebook?: string; report?: string };
    body: undefined;
    response: string[];
  };
  'GET /search': {
    path: undefined;
    query: { limit?: number; q?: string };
    body: undefined;
    response: SearchHit[];
  };
  'GET /session': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SessionResponse;
  };
  'GET /sharing/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: SharingResponse;
  };
  'GET /sign-in-links': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SignInLinkSettings;
  };
  'GET /status': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: StatusResponse;
  };
  'GET /streams': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: StreamResponse[];
  };
  'GET /subscriptions': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SubscriptionResponse[];
  };
  'GET /tables/{table}/channels/{channel}': {
    path: { channel: string; table: string };
    query: undefined;
    body: undefined;
    response: ChannelStatus;
  };
  'GET /tokens': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: TokenResponse[];
  };
  'GET /trash': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: TrashResponse;
  };
  'GET /upload-targets': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: UploadTargets;
  };
  'GET /usage': {
    path: undefined;
    query: { by?: string; cluster?: string; from?: string; name?: string; origin?: string; to?: string; user?: string };
    body: undefined;
    response: UsageResponse;
  };
  'GET /usage/csv': {
    path: undefined;
    query: { by?: string; cluster?: string; from?: string; name?: string; origin?: string; to?: string; user?: string };
    body: undefined;
    response: undefined;
  };
  'GET /users': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: UserResponse[];
  };
  'PATCH /catalog/{namespace}/{table}': {
    path: { namespace: string; table: string };
    query: undefined;
    body: DescriptionRequest;
    response: TableResponse;
  };
  'PATCH /users/{name}': {
    path: { name: string };
    query: undefined;
    body: UserChange;
    response: UserResponse;
  };
  'POST /chart-joins': {
    path: undefined;
    query: undefined;
    body: ChartJoinsRequest;
    response: JoinedTable[];
  };
  'POST /clusters/{name}/wake': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'POST /connections/{name}/check': {
    path: { name: string };
    query: undefined;
    body: ConnectionRequest;
    response: ConnectionTest;
  };
  'POST /connections/{name}/test': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: ConnectionTest;
  };
  'POST /dashboards/{slug}/charts/{chart}/csv': {
    path: { chart: string; slug: string };
    query: undefined;
    body: ChartDataRequest;
    response: undefined;
  };
  'POST /dashboards/{slug}/charts/{chart}/data': {
    path: { chart: string; slug: string };
    query: undefined;
    body: ChartDataRequest;
    response: RowsResponse;
  };
  'POST /dashboards/{slug}/charts/{chart}/drill': {
    path: { chart: string; slug: string };
    query: undefined;
    body: DrillRequest;
    response: DrillResponse;
  };
  'POST /dashboards/{slug}/charts/{chart}/drill/csv': {
    path: { chart: string; slug: string };
    query: undefined;
    body: DrillRequest;
    response: undefined;
  };
  'POST /dashboards/{slug}/charts/{chart}/drill/data': {
    path: { chart: string; slug: string };
    query: undefined;
    body: DrillRequest;
    response: RowsResponse;
  };
  'POST /dashboards/{slug}/charts/{chart}/drill/excel': {
    path: { chart: string; slug: string };
    query: undefined;
    body: DrillRequest;
    response: undefined;
  };
  'POST /dashboards/{slug}/charts/{chart}/excel': {
    path: { chart: string; slug: string };
    query: undefined;
    body: ChartDataRequest;
    response: undefined;
  };
  'POST /dashboards/{slug}/charts/{chart}/links': {
    path: { chart: string; slug: string };
    query: undefined;
    body: LinkRequest;
    response: ResolvedLink[];
  };
  'POST /dashboards/{slug}/charts/{chart}/preview': {
    path: { chart: string; slug: string };
    query: undefined;
    body: Dashboard;
    response: RowsResponse;
  };
  'POST /dashboards/{slug}/check': {
    path: { slug: string };
    query: undefined;
    body: Dashboard;
    response: undefined;
  };
  'POST /dashboards/{slug}/guests': {
    path: { slug: string };
    query: undefined;
    body: GuestRequest;
    response: GuestResponse;
  };
  'POST /dashboards/{slug}/pdf': {
    path: { slug: string };
    query: undefined;
    body: DashboardPdfRequest;
    response: undefined;
  };
  'POST /dashboards/{slug}/warm': {
    path: { slug: string };
    query: undefined;
    body: WarmDashboardRequest;
    response: undefined;
  };
  'POST /drafts/{kind}/{slug}': {
    path: { kind: string; slug: string };
    query: undefined;
    body: undefined;
    response: DraftResponse;
  };
  'POST /drafts/{kind}/{slug}/patch': {
    path: { kind: string; slug: string };
    query: undefined;
    body: PatchRequest;
    response: PatchResponse;
  };
  'POST /drafts/{kind}/{slug}/proposals': {
    path: { kind: string; slug: string };
    query: undefined;
    body: ProposalRequest;
    response: ProposalResponse;
  };
  'POST /exports': {
    path: undefined;
    query: undefined;
    body: ExportRequest;
    response: JobResponse;
  };
  'POST /invitations/accept': {
    path: undefined;
    query: undefined;
    body: InvitationSecret;
    response: NewTokenResponse;
  };
  'POST /invitations/preview': {
    path: undefined;
    query: undefined;
    body: InvitationSecret;
    response: InvitationPreview;
  };
  'POST /jobs/{id}/retry': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: JobResponse;
  };
  'POST /lists': {
    path: undefined;
    query: undefined;
    body: ListRequest;
    response: ListResponse;
  };
  'POST /models/{slug}/check': {
    path: { slug: string };
    query: undefined;
    body: Model;
    response: undefined;
  };
  'POST /models/{slug}/warnings': {
    path: { slug: string };
    query: { renames?: string };
    body: Model;
    response: ModelWarnings;
  };
  'POST /notebooks/{slug}/cells/{cell}/run': {
    path: { cell: string; slug: string };
    query: { background?: boolean };
    body: Notebook;
    response: StartedCell;
  };
  'POST /notebooks/{slug}/cells/{cell}/statement': {
    path: { cell: string; slug: string };
    query: undefined;
    body: Notebook;
    response: StandaloneStatement;
  };
  'POST /notebooks/{slug}/check': {
    path: { slug: string };
    query: undefined;
    body: Notebook;
    response: undefined;
  };
  'POST /notebooks/{slug}/comments': {
    path: { slug: string };
    query: undefined;
    body: CommentRequest;
    response: CommentResponse;
  };
  'POST /notebooks/{slug}/dependents': {
    path: { slug: string };
    query: { parameters?: string };
    body: Notebook;
    response: DependentCells;
  };
  'POST /oidc/authorizations': {
    path: undefined;
    query: { restartable?: boolean };
    body: OidcAuthorizationRequest;
    response: OidcAuthorizationResponse;
  };
  'POST /oidc/tokens': {
    path: undefined;
    query: undefined;
    body: OidcTokenRequest;
    response: NewTokenResponse;
  };
  'POST /previews/charts/{chart}': {
    path: { chart: string };
    query: undefined;
    body: PreviewRequest;
    response: RowsResponse;
  };
  'POST /previews/check': {
    path: undefined;
    query: undefined;
    body: PreviewRequest;
    response: undefined;
  };
  'POST /queries': {
    path: undefined;
    query: undefined;
    body: SubmitQuery;
    response: QueryStatus;
  };
  'POST /queries/describe': {
    path: undefined;
    query: undefined;
    body: DescribeStatement;
    response: StatementDescription;
  };
  'POST /queries/warm': {
    path: undefined;
    query: undefined;
    body: WarmQueries;
    response: QueryStatus[];
  };
  'POST /reporting/chart-values': {
    path: undefined;
    query: undefined;
    body: ChartValuesRequest;
    response: ChartValueRange[];
  };
  'POST /reporting/subscribers/check': {
    path: undefined;
    query: undefined;
    body: SubscriberCheck;
    response: SubscriberResponse[];
  };
  'POST /reports/restored/resume': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: ResumedReports;
  };
  'POST /reports/{slug}/check': {
    path: { slug: string };
    query: undefined;
    body: Report;
    response: undefined;
  };
  'POST /reports/{slug}/run': {
    path: { slug: string };
    query: undefined;
    body: undefined;
    response: JobResponse;
  };
  'POST /roles/{name}/check': {
    path: { name: string };
    query: undefined;
    body: RoleRequest;
    response: RoleCheck;
  };
  'POST /saved-queries': {
    path: undefined;
    query: undefined;
    body: SavedQueryRequest;
    response: SavedQueryResponse;
  };
  'POST /search/rebuild': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SearchRebuild;
  };
  'POST /session': {
    path: undefined;
    query: undefined;
    body: SessionRequest;
    response: SessionResponse;
  };
  'POST /sign-in-links': {
    path: undefined;
    query: undefined;
    body: SignInLinkRequest;
    response: undefined;
  };
  'POST /sign-in-links/accept': {
    path: undefined;
    query: undefined;
    body: SignInLinkSecret;
    response: undefined;
  };
  'POST /sign-in-links/preview': {
    path: undefined;
    query: undefined;
    body: SignInLinkSecret;
    response: SignInLinkPreview;
  };
  'POST /streams/{name}/adopt-slot': {
    path: { name: string };
    query: undefined;
    body: undefined;
    response: StreamChange;
  };
  'POST /structured-queries/compile': {
    path: undefined;
    query: undefined;
    body: StructuredQueryRequest;
    response: CompiledChart;
  };
  'POST /structured-queries/csv': {
    path: undefined;
    query: { title?: string };
    body: StructuredQueryRequest;
    response: undefined;
  };
  'POST /structured-queries/data': {
    path: undefined;
    query: undefined;
    body: StructuredQueryRequest;
    response: RowsResponse;
  };
  'POST /structured-queries/drill': {
    path: undefined;
    query: undefined;
    body: QueryDrillRequest;
    response: DrillResponse;
  };
  'POST /structured-queries/excel': {
    path: undefined;
    query: { title?: string };
    body: StructuredQueryRequest;
    response: undefined;
  };
  'POST /structured-queries/fields': {
    path: undefined;
    query: undefined;
    body: StructuredQueryRequest;
    response: SourceFields;
  };
  'POST /structured-queries/from-sql': {
    path: undefined;
    query: undefined;
    body: SqlAnalysisRequest;
    response: SqlAnalysis;
  };
  'POST /structured-queries/values': {
    path: undefined;
    query: undefined;
    body: FieldValuesRequest;
    response: FilterOptions;
  };
  'POST /tables/{table}/rows': {
    path: { table: string };
    query: { channel?: string; offset?: number; operation?: "upsert" | "update" | "delete"; onError?: "fail" | "report"; wait?: "visible"; timeoutMillis?: number };
    body: undefined;
    response: RowReceipt;
  };
  'POST /tokens': {
    path: undefined;
    query: undefined;
    body: TokenRequest;
    response: NewTokenResponse;
  };
  'POST /trash': {
    path: undefined;
    query: undefined;
    body: TrashRequest;
    response: TrashItem;
  };
  'POST /trash/{id}/restore': {
    path: { id: string };
    query: undefined;
    body: undefined;
    response: RestoredObject;
  };
  'POST /uploads/preview': {
    path: undefined;
    query: { format?: string; name?: string; partial?: boolean; table?: string; header?: string; delimiter?: string; quote?: string; escape?: string; null?: string; encoding?: string; decimal?: string; dateFormat?: string; timestampFormat?: string; comment?: string; skip?: string; sheet?: string; onError?: string; onConflict?: string; primaryKey?: string; generateKey?: string; ifExists?: string; loadId?: string; sha256?: string; nullValues?: string; headerLine?: string; skipAfterHeader?: string; skipFooter?: string; totals?: string; timeZone?: string; hivePartitioning?: string };
    body: undefined;
    response: FilePreview;
  };
  'POST /uploads/{table}': {
    path: { table: string };
    query: { format?: string; name?: string; header?: string; delimiter?: string; quote?: string; escape?: string; null?: string; encoding?: string; decimal?: string; dateFormat?: string; timestampFormat?: string; comment?: string; skip?: string; sheet?: string; onError?: string; onConflict?: string; primaryKey?: string; generateKey?: string; ifExists?: string; loadId?: string; sha256?: string; nullValues?: string; headerLine?: string; skipAfterHeader?: string; skipFooter?: string; totals?: string; timeZone?: string; hivePartitioning?: string };
    body: undefined;
    response: QueryStatus;
  };
  'POST /users': {
    path: undefined;
    query: undefined;
    body: NewUserRequest;
    response: UserResponse;
  };
  'POST /users/{name}/invitation': {
    path: { name: string };
    query: undefined;
    body: InvitationRequest;
    response: NewInvitationResponse;
  };
  'PUT /bill/clusters/{name}': {
    path: { name: string };
    query: undefined;
    body: PodTimeReading;
    response: PodTimeReading;
  };
  'PUT /budgets/{role}': {
    path: { role: string };
    query: undefined;
    body: BudgetRequest;
    response: BudgetUse;
  };
  'PUT /calendar': {
    path: undefined;
    query: undefined;
    body: CalendarSettings;
    response: CalendarResponse;
  };
  'PUT /certifications/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: CertificationRequest;
    response: CertificationResponse;
  };
  'PUT /connections/{name}': {
    path: { name: string };
    query: undefined;
    body: ConnectionRequest;
    response: ConnectionTest;
  };
  'PUT /console/tabs/{id}': {
    path: { id: string };
    query: undefined;
    body: ConsoleTabRequest;
    response: undefined;
  };
  'PUT /dashboards/{slug}': {
    path: { slug: string };
    query: undefined;
    body: Dashboard;
    response: DashboardResponse;
  };
  'PUT /favourites/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: undefined;
  };
  'PUT /folders/sharing': {
    path: undefined;
    query: { path?: string };
    body: FolderSharingRequest;
    response: FolderSharing;
  };
  'PUT /lists/{id}': {
    path: { id: string };
    query: undefined;
    body: ListRequest;
    response: ListResponse;
  };
  'PUT /lists/{id}/items/{kind}/{slug}': {
    path: { id: string; kind: ContentKind; slug: string };
    query: undefined;
    body: undefined;
    response: ListResponse;
  };
  'PUT /lists/{id}/items/{kind}/{slug}/position': {
    path: { id: string; kind: ContentKind; slug: string };
    query: undefined;
    body: ListMove;
    response: ListResponse;
  };
  'PUT /lists/{id}/sharing': {
    path: { id: string };
    query: undefined;
    body: SharingRequest;
    response: SharingResponse;
  };
  'PUT /models/{slug}': {
    path: { slug: string };
    query: { renames?: string };
    body: Model;
    response: ModelResponse;
  };
  'PUT /notebooks/{slug}': {
    path: { slug: string };
    query: undefined;
    body: Notebook;
    response: NotebookResponse;
  };
  'PUT /notebooks/{slug}/comments/{id}/resolved': {
    path: { id: string; slug: string };
    query: undefined;
    body: ResolveRequest;
    response: undefined;
  };
  'PUT /reports/{slug}': {
    path: { slug: string };
    query: undefined;
    body: Report;
    response: ReportResponse;
  };
  'PUT /resources': {
    path: undefined;
    query: { source?: string };
    body: undefined;
    response: AppliedResources;
  };
  'PUT /roles/{name}': {
    path: { name: string };
    query: undefined;
    body: RoleRequest;
    response: RoleResponse;
  };
  'PUT /sample-data': {
    path: undefined;
    query: undefined;
    body: undefined;
    response: SampleData;
  };
  'PUT /saved-queries/{id}': {
    path: { id: string };
    query: undefined;
    body: SavedQueryRequest;
    response: SavedQueryResponse;
  };
  'PUT /session/view-as': {
    path: undefined;
    query: undefined;
    body: ViewAsRequest;
    response: undefined;
  };
  'PUT /sharing/{kind}/{slug}': {
    path: { kind: ContentKind; slug: string };
    query: undefined;
    body: SharingRequest;
    response: SharingResponse;
  };
  'PUT /streams/{name}': {
    path: { name: string };
    query: undefined;
    body: Record<string, unknown>;
    response: StreamChange;
  };
  'PUT /subscriptions/{slug}': {
    path: { slug: string };
    query: undefined;
    body: SubscriptionRequest;
    response: SubscriptionResponse;
  };
  'PUT /usage/price': {
    path: undefined;
    query: undefined;
    body: PriceRequest;
    response: UsagePrice;
  };
}
