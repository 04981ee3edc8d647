import { modelApi } from '../../api/structured.ts';

export const modelsRequest = { queryKey: ['models'], queryFn: () => modelApi.list() };

/** Never served from the cache: an editor must start from the stored version. */
export const modelRequest = (slug: string) => ({
  queryKey: ['model', slug],
  queryFn: () => modelApi.load(slug),
  gcTime: 0,
});

export const modelPath = (slug: string) => `/models/${encodeURIComponent(slug)}`;
export const exploreModelPath = (slug: string) => `/explore?model=${encodeURIComponent(slug)}`;
