/** Calls that analyze a notebook's cells or list its runs. The notebook in `body` need not be saved. */
import { call } from './client.ts';
import type { Notebook } from './schema.ts';

export const listNotebookRuns = (slug: string) => call('GET /notebooks/{slug}/runs', { path: { slug } });

/** Returns a cell's query in a form that runs without the notebook. */
export const loadCellStatement = (slug: string, cell: string, body: Notebook) =>
  call('POST /notebooks/{slug}/cells/{cell}/statement', { path: { slug, cell }, body });

export const listDependentCells = (slug: string, parameters: string[], body: Notebook) =>
  call('POST /notebooks/{slug}/dependents', {
    path: { slug },
    query: { parameters: parameters.join(',') },
    body,
  });

export const listNotebookTemplates = () => call('GET /notebooks', { query: { templates: true } });
