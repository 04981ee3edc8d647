import { lazy, Suspense, useEffect, useState } from 'react';
import { Link } from 'wouter';
import { ChartColumn } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { tableName } from '../../ui/sql.ts';
import { CertifiedBadge } from '../certification/CertifiedBadge.tsx';
import { LibraryMenu } from '../library/LibraryMenu.tsx';
import { TableModels } from '../models/TableModels.tsx';
import { useSession } from '../session/session.ts';
import { ChooseFile } from '../upload/ChooseFile.tsx';
import { CatalogTree } from './CatalogTree.tsx';
import { TablePage } from './TablePage.tsx';
import './catalog.css';

const UploadPage = lazy(() => import('../upload/UploadPage.tsx').then((m) => ({ default: m.UploadPage })));

interface CatalogPageProps {
  namespace?: string | undefined;
  table?: string | undefined;
  tab?: string | undefined;
}

/** The catalog browser: the table tree on the left, the selected table on the right. */
export function CatalogPage({ namespace, table, tab }: CatalogPageProps) {
  const [files, setFiles] = useState<File[] | null>(null);
  const session = useSession();
  useEffect(() => {
    if (!files) document.title = `${table ?? 'Catalog'} · Weir`;
  }, [table, files]);
  if (files) {
    return (
      <Suspense fallback={<Loading />}>
        <UploadPage files={files} namespace={namespace} table={table} onClose={() => setFiles(null)} />
      </Suspense>
    );
  }
  return (
    <>
      <header className="page-head">
        <nav className="crumb" aria-label="Breadcrumb">
          {namespace && table ? (
            <>
              <Link href="/catalog">Catalog</Link>
              <span className="sep">/</span>
              <span>{namespace}</span>
              <span className="sep">/</span>
              <h1>{table}</h1>
            </>
          ) : (
            <h1>Catalog</h1>
          )}
        </nav>
        {namespace && table && <CertifiedBadge kind="table" slug={`${namespace}.${table}`} />}
        <span className="grow" />
        {!table && session.data?.admin && (
          <Link className="btn" href="/connections">
            Connections
          </Link>
        )}
        <ChooseFile onFiles={setFiles} />
        {namespace && table && <TableModels namespace={namespace} table={table} />}
        {namespace && table && (
          <Link className="btn" href={`/explore?table=${encodeURIComponent(tableName(namespace, table))}`}>
            <ChartColumn size={14} aria-hidden="true" />
            Create chart
          </Link>
        )}
        {namespace && table && (
          <Link
            className="btn primary"
            href={`/sql/new?sql=${encodeURIComponent(`SELECT *\nFROM ${tableName(namespace, table)}\nLIMIT 100`)}`}
          >
            Query
          </Link>
        )}
        {namespace && table && <LibraryMenu kind="table" slug={`${namespace}.${table}`} />}
      </header>
      <div className={`catalog ${table ? 'has-table' : ''}`}>
        <CatalogTree namespace={namespace} table={table} />
        {namespace && table ? (
          <TablePage key={`${namespace}.${table}`} namespace={namespace} table={table} tab={tab} />
        ) : (
          <p className="page-body mut">Choose a table, or drop files here to load them.</p>
        )}
      </div>
    </>
  );
}
