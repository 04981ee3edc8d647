import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Link, useLocation } from 'wouter';
import { createSampleData } from '../../api/index.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Database, Sparkles, Upload } from '../../ui/icons.ts';
import { useSession } from '../session/session.ts';
import { objectPath } from '../shell/sections.ts';
import { canUpload, useUploadTargets } from '../upload/targets.ts';
import { Tile } from './StartActions.tsx';

/** The ways to get data into Weir that the user has the privileges for. */
export function DataOffers() {
  const session = useSession().data;
  const targets = useUploadTargets().data;
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const sample = useMutation({
    mutationFn: createSampleData,
    onSettled: () => void client.invalidateQueries({ refetchType: 'none' }),
  });
  const generate = () =>
    sample.mutate(undefined, {
      onSuccess: ({ dashboard }) => navigate(objectPath('dashboard', dashboard ?? '')),
    });
  const mayUpload = targets !== undefined && canUpload(targets);
  return (
    <section className="card home-welcome" aria-label="Getting started">
      <h2>Welcome, {session?.displayName || session?.principal}</h2>
      {session?.admin || mayUpload ? (
        <>
          <p className="t2">Start with data. You can then build charts without SQL, and share them.</p>
          <div className="home-actions home-offers">
            {session?.admin && (
              <button type="button" disabled={sample.isPending} onClick={generate}>
                <Tile
                  icon={Sparkles}
                  title={sample.isPending ? 'Generating sample data…' : 'Try sample data'}
                  text="Three generated tables with a model and a dashboard. You can remove them later."
                />
              </button>
            )}
            {mayUpload && (
              <Link href="/upload">
                <Tile
                  icon={Upload}
                  title="Upload files"
                  text="Several CSV, Excel, JSON or Parquet files at once, each as a table."
                />
              </Link>
            )}
            {session?.admin && (
              <Link href="/admin/connections?new">
                <Tile
                  icon={Database}
                  title="Connect a database"
                  text="Query the tables of PostgreSQL, MySQL, Trino and others."
                />
              </Link>
            )}
          </div>
          <p className="sm t2">
            You can also create tables in the <Link href="/sql/new">SQL console</Link>.
          </p>
        </>
      ) : (
        targets && (
          <p className="t2">
            There are no tables that you can read yet. Ask an administrator to add you to a role.
          </p>
        )
      )}
      {sample.error && <ErrorNote error={sample.error} />}
    </section>
  );
}
