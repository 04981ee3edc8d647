import { useMutation, useQueryClient } from '@tanstack/react-query';
import { setFavourite } from '../../api/index.ts';
import type { DashboardSummary } from '../../api/types.ts';
import { Star } from '../../ui/icons.ts';

/** Toggles whether a dashboard in the list is a favorite. */
export function FavoriteStar({ dashboard }: { dashboard: DashboardSummary }) {
  const { slug, title, favourite } = dashboard;
  const client = useQueryClient();
  const change = useMutation({
    mutationFn: () => setFavourite('dashboard', slug, !favourite),
    onSuccess: () =>
      Promise.all(
        [['dashboards'], ['home'], ['dashboard', slug]].map((queryKey) =>
          client.invalidateQueries({ queryKey }),
        ),
      ),
  });
  const label = favourite ? `Remove ${title} from favorites` : `Add ${title} to favorites`;
  return (
    <button
      type="button"
      className="btn ghost small icon"
      aria-label={label}
      aria-pressed={favourite}
      title={label}
      disabled={change.isPending}
      onClick={() => change.mutate()}
    >
      <Star size={14} aria-hidden="true" fill={favourite ? 'currentColor' : 'none'} />
    </button>
  );
}
