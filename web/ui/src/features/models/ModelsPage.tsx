import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ago, dateTime } from '../../ui/format.ts';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { Plus } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { exploreModelPath, modelPath, modelsRequest } from './requests.ts';

/** Lists the models, with search. */
export function ModelsPage() {
  const [text, setText] = useState('');
  const models = useQuery(modelsRequest);
  const [, navigate] = useLocation();
  useEffect(() => {
    document.title = 'Models · Weir';
  }, []);
  useHotkeys([{ keys: 'c', description: 'New model', run: () => navigate('/new-model') }]);
  const shown = (models.data ?? [])
    .filter(({ title, tables, owner }) =>
      [title, ...tables, owner].join(' ').toLowerCase().includes(text.toLowerCase()),
    )
    .sort((a, b) => a.title.localeCompare(b.title));
  return (
    <>
      <header className="page-head">
        <div className="crumb">
          <h1>Models</h1>
        </div>
        <span className="grow" />
        <input
          className="field"
          placeholder="Find a model"
          aria-label="Find a model"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <Link className="btn primary" href="/new-model" title="New model (c)">
          <Plus size={14} aria-hidden="true" />
          New model
        </Link>
      </header>
      <div className="page-body scroll">
        {models.error && <ErrorNote error={models.error} />}
        {models.isPending && <Loading />}
        {models.data && shown.length === 0 && (
          <p className="mut">
            {text
              ? `No model matches “${text}”.`
              : 'No models yet. A model adds joins, calculated columns and measures to a table, for use in charts.'}
          </p>
        )}
        {shown.length > 0 && (
          <section className="card scroll" aria-label="Models">
            <table className="t roomy">
              <thead>
                <tr>
                  <th>Title</th>
                  <th>Tables</th>
                  <th>Owner</th>
                  <th>Updated</th>
                  <th>
                    <span className="sr">Actions</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {shown.map(({ slug, title, tables, owner, updatedEpochMillis: updated }) => (
                  <tr key={slug}>
                    <td>
                      <Link href={modelPath(slug)}>
                        <b>{title}</b> <CertifiedMark kind="model" slug={slug} />
                      </Link>
                    </td>
                    <td className="t2">{tables.join(', ')}</td>
                    <td className="t2">{owner}</td>
                    <td className="tn">
                      {dateTime(updated)} <span className="mut">{ago(updated)}</span>
                    </td>
                    <td className="r">
                      <Link
                        className="btn small"
                        href={exploreModelPath(slug)}
                        aria-label={`Explore ${title}`}
                      >
                        Explore
                      </Link>
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </div>
    </>
  );
}
