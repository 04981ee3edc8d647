import { useQuery } from '@tanstack/react-query';
import { warehouseName } from '../resources/create.ts';
import { newModel } from './modelSpec.ts';
import { modelRequest } from './requests.ts';

/** Loads the model `slug`, or without a slug prepares a new model of `table`. */
export function useModelStart(slug: string | undefined, table = '') {
  const stored = useQuery({ ...modelRequest(slug ?? ''), enabled: slug !== undefined });
  const blank = useQuery({
    queryKey: ['new-model', table],
    queryFn: async () => newModel(await warehouseName(), table),
    enabled: slug === undefined,
  });
  const spec = slug === undefined ? blank.data : stored.data?.resource.spec;
  return { spec, stored: stored.data, error: spec ? null : (stored.error ?? blank.error) };
}
