import type { QueryClient } from '@tanstack/react-query';
import { listNotebooks, loadCatalog, saveNotebook } from '../../api/index.ts';
import type { Notebook, NotebookSpec } from '../../api/types.ts';
import { createPrivate, warehouseName } from '../resources/create.ts';
import { nameFrom } from '../resources/names.ts';
import { outsideSharedFolder } from '../sharing/folders.ts';
import { emptyCell, resourceOf } from './notebook.ts';
import { notebookKey } from './useNotebookDraft.ts';

/**
 * The size limit for imported files, because parsing a larger file would freeze the page. Large files consist
 * mostly of cell outputs, which the import ignores.
 */
const FILE_MB_MAX = 100;

/** Creates a private notebook under a name derived from its title, and returns its slug. */
export async function createNotebook(client: QueryClient, spec: NotebookSpec): Promise<string> {
  const taken = (await listNotebooks()).map((notebook) => notebook.slug);
  const placed = await outsideSharedFolder(spec);
  const response = await createPrivate(placed, nameFrom(spec.title, 'notebook'), taken, (slug, own) =>
    saveNotebook(slug, resourceOf(slug, own), 0),
  );
  client.setQueryData(notebookKey(response.slug), response);
  await client.invalidateQueries({ queryKey: ['notebooks'] });
  return response.slug;
}

/** Returns a copy under another title. It does not inherit the schedule or triggers, and is no template. */
export function copyOf(spec: NotebookSpec, title: string): NotebookSpec {
  const { schedule: _, after: __, template: ___, ...own } = spec;
  return { ...own, title };
}

/** A notebook with one empty query. */
export const emptyNotebook = async (title: string): Promise<NotebookSpec> => ({
  title,
  warehouseRef: { name: await warehouseName() },
  cells: [{ ...emptyCell('Query'), name: 'query' }],
});

/** Imports a YAML or Jupyter file as a new notebook, and returns its slug. */
export async function importNotebook(client: QueryClient, file: File): Promise<string> {
  if (file.size > FILE_MB_MAX * 1e6) {
    throw new Error(
      `The file is larger than ${FILE_MB_MAX} MB. Clear the notebook's outputs in Jupyter and save it again.`,
    );
  }
  const text = await file.text();
  if (!/\.ipynb$/i.test(file.name)) {
    const { fromYaml } = await import('../resources/yaml.ts');
    const { spec } = fromYaml<Notebook>(text, 'Notebook');
    return createNotebook(client, spec);
  }
  const { fromJupyter } = await import('./importExport.ts');
  const title = file.name.replace(/\.ipynb$/i, '').slice(0, 200);
  const { namespaces } = await loadCatalog();
  const tables = namespaces.find(({ name }) => name === 'default')?.tables.map(({ name }) => name);
  return createNotebook(client, { ...(await emptyNotebook(title)), ...fromJupyter(text, tables) });
}
