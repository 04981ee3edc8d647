import { Link } from 'wouter';
import { useSession } from '../session/session.ts';
import { canUpload, useUploadTargets } from '../upload/targets.ts';

/** The first steps, for a user who has not opened anything yet. */
export function Welcome({ tables }: { tables: number }) {
  const session = useSession().data;
  const targets = useUploadTargets().data;
  const mayUpload = targets !== undefined && canUpload(targets);
  return (
    <section className="card home-welcome" aria-label="Getting started">
      <h2>Welcome, {session?.displayName || session?.principal}</h2>
      <ol>
        <li>
          <b>Find data</b>
          <p className="t2">
            Browse{' '}
            <Link href="/catalog">
              {tables} {tables === 1 ? 'table' : 'tables'}
            </Link>{' '}
            in the catalog.{' '}
            {mayUpload && (
              <>
                To add your own data, <Link href="/upload">load files</Link>.
              </>
            )}
          </p>
        </li>
        <li>
          <b>Build a chart</b>
          <p className="t2">Choose a table, then the values to group and measure. Save it to a dashboard.</p>
        </li>
        <li>
          <b>Share it</b>
          <p className="t2">Your work is private until you share it with people, roles or everyone.</p>
        </li>
      </ol>
    </section>
  );
}
