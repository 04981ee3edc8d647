import { call, callForFile } from './client.ts';
import type {
  DrillRequest,
  FieldValuesRequest,
  Model as ModelResource,
  QueryDrillRequest,
  StructuredQuery,
  StructuredQueryRequest,
} from './schema.ts';

export type {
  ChartMark,
  CompiledChart,
  DrillResponse,
  Mark,
  ModelResponse,
  ModelSpec,
  ModelSummary,
  QueryDimension,
  SourceField,
  SourceFields,
  SourceMeasure,
} from './schema.ts';
export type { DrillRequest, ModelResource, StructuredQuery, StructuredQueryRequest };

export type QueryMeasure = NonNullable<StructuredQuery['measures']>[number];
export type QueryFilter = NonNullable<StructuredQuery['filters']>[number];
export type QuerySort = NonNullable<StructuredQuery['sort']>[number];

export const structuredApi = {
  data: (body: StructuredQueryRequest, signal?: AbortSignal) =>
    call('POST /structured-queries/data', { body, signal }),
  compile: (body: StructuredQueryRequest, signal?: AbortSignal) =>
    call('POST /structured-queries/compile', { body, signal }),
  fields: (body: StructuredQueryRequest, signal?: AbortSignal) =>
    call('POST /structured-queries/fields', { body, signal }),
  values: (body: FieldValuesRequest, signal?: AbortSignal) =>
    call('POST /structured-queries/values', { body, signal }),
  drillQuery: (body: QueryDrillRequest, signal?: AbortSignal) =>
    call('POST /structured-queries/drill', { body, signal }),
  fromSql: (sql: string, signal?: AbortSignal) =>
    call('POST /structured-queries/from-sql', { body: { sql }, signal }),
  file: (type: 'CSV' | 'Excel', body: StructuredQueryRequest, title: string | undefined) =>
    callForFile(type === 'CSV' ? 'POST /structured-queries/csv' : 'POST /structured-queries/excel', {
      query: { title },
      body,
    }),
  chartFields: (slug: string, chart: string, signal?: AbortSignal) =>
    call('GET /dashboards/{slug}/charts/{chart}/fields', { path: { slug, chart }, signal }),
  drill: (slug: string, chart: string, body: DrillRequest, signal?: AbortSignal) =>
    call('POST /dashboards/{slug}/charts/{chart}/drill', { path: { slug, chart }, body, signal }),
  drillData: (slug: string, chart: string, body: DrillRequest, signal?: AbortSignal) =>
    call('POST /dashboards/{slug}/charts/{chart}/drill/data', { path: { slug, chart }, body, signal }),
};

export const modelApi = {
  list: () => call('GET /models', {}),
  load: (slug: string) => call('GET /models/{slug}', { path: { slug } }),
  save: (slug: string, body: ModelResource, version?: number) =>
    call('PUT /models/{slug}', { path: { slug }, body, version }),
  check: (slug: string, body: ModelResource) => call('POST /models/{slug}/check', { path: { slug }, body }),
  warnings: (slug: string, body: ModelResource) =>
    call('POST /models/{slug}/warnings', { path: { slug }, body }),
  fields: (slug: string) => call('GET /models/{slug}/fields', { path: { slug } }),
};
