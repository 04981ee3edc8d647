import { useQueryClient } from '@tanstack/react-query';
import { listDashboardVersions, loadDashboardVersion, saveDashboard } from '../../api/index.ts';
import type { DashboardResponse } from '../../api/types.ts';
import { cacheSavedDashboard } from '../dashboard-model/save.ts';
import { changesBetween, resourceOf } from '../dashboard-model/spec.ts';
import { VersionsDialog } from '../resources/VersionsDialog.tsx';
import { withSharingOf } from '../sharing/visibility.ts';

export function DashboardVersions({
  dashboard: { slug, resource, version, editable },
  onClose,
}: {
  dashboard: DashboardResponse;
  onClose: () => void;
}) {
  const client = useQueryClient();
  return (
    <VersionsDialog
      kind="dashboard"
      slug={slug}
      title={resource.spec.title}
      version={version}
      list={() => listDashboardVersions(slug)}
      load={(old) => loadDashboardVersion(slug, old)}
      changesSince={(old) => changesBetween(old.spec, resource.spec)}
      restore={
        editable === false
          ? null
          : async (old) =>
              cacheSavedDashboard(
                client,
                await saveDashboard(
                  slug,
                  resourceOf(slug, withSharingOf(old.spec, resource.spec), resource),
                  version,
                ),
              )
      }
      onClose={onClose}
    />
  );
}
