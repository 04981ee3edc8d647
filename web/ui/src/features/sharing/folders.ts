import { useQuery } from '@tanstack/react-query';
import { loadFolderSharing } from '../../api/folders.ts';

/** Whether a path has a level that is not blank. */
export const isFolder = (path: string) => /[^\s/]/.test(path);

interface FiledResource {
  metadata: { annotations?: Record<string, string> };
  spec: { folder?: string };
}

/** Returns the folder whose grants a stored resource inherits. A draft is in no folder. */
export const folderOf = ({ metadata: { annotations = {} }, spec }: FiledResource) =>
  'weir.dev/draft-of' in annotations && !('weir.dev/managed-by' in annotations) ? '' : (spec.folder ?? '');

export const useFolderSharing = (path: string) =>
  useQuery({
    queryKey: ['folder', path],
    queryFn: () => loadFolderSharing(path),
    enabled: isFolder(path),
    gcTime: 0,
  });

/** Takes a copy or an import out of a folder that has a grant list, so that it stays private. */
export async function outsideSharedFolder<Spec extends { folder?: string }>(spec: Spec): Promise<Spec> {
  const { folder = '', ...rest } = spec;
  return isFolder(folder) && (await loadFolderSharing(folder)).restricted ? (rest as Spec) : spec;
}
