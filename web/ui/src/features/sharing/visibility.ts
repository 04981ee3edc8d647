import type { DashboardSpec } from '../../api/types.ts';

/** The fields of a spec that determine who has access. */
export type SharingFields = Pick<DashboardSpec, 'visibility' | 'grants'>;

/** Returns who may view an object besides its owner and administrators. */
export function audienceOf({ visibility, grants = [] }: SharingFields): 'nobody' | 'some' | 'everyone' {
  if (visibility === 'Everyone') return 'everyone';
  if (grants.length > 0) return 'some';
  return visibility === 'Private' ? 'nobody' : 'everyone';
}

/** Returns `spec` with the sharing of `current`, so that replacing an object does not change its access. */
export function withSharingOf<Spec extends SharingFields>(spec: Spec, current: SharingFields): Spec {
  const { visibility: _, grants: __, ...rest } = spec;
  const { visibility, grants } = current;
  return { ...rest, ...(visibility && { visibility }), ...(grants && { grants }) } as Spec;
}
