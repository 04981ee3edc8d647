import type { QueryStats } from '../../api/types.ts';

/** The entry of a description list that names a query's rollup, or the reason why it used none. */
export function RollupFact({ rollup }: { rollup: QueryStats['rollup'] }) {
  if (!rollup) return null;
  return (
    <>
      <dt>Rollup</dt>
      <dd>{rollup.used ? `Used ${rollup.detail}` : `None, because ${rollup.detail}`}</dd>
    </>
  );
}
