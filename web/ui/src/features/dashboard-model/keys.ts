/** The cache key of a dashboard. */
export const dashboardKey = (slug: string) => ['dashboard', slug];
