import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { loadNotebook } from '../../api/index.ts';
import { listNotebookTemplates } from '../../api/notebooks.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { copyOf, createNotebook, emptyNotebook } from './store.ts';

export const useTemplates = (enabled: boolean) =>
  useQuery({ queryKey: ['notebooks', 'templates'], queryFn: listNotebookTemplates, enabled });

/** Creates a notebook, either empty or from a template. With `template`, the user cannot choose another. */
export function NewNotebookForm({ template }: { template?: string }) {
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const templates = useTemplates(!template).data ?? [];
  const [title, setTitle] = useState('');
  const [slug, setSlug] = useState(template ?? '');
  const create = useMutation({
    mutationFn: async () => {
      if (!slug) return createNotebook(client, await emptyNotebook(title.trim()));
      const { folder: _, ...spec } = (await loadNotebook(slug)).resource.spec;
      return createNotebook(client, copyOf(spec, title.trim()));
    },
    onSuccess: (created) => navigate(`/n/${encodeURIComponent(created)}`),
  });
  return (
    <form
      className="save-form"
      onSubmit={(event) => {
        event.preventDefault();
        create.mutate();
      }}
    >
      <label>
        <span className="sm t2">Title</span>
        <input
          className="field"
          required
          pattern=".*\S.*"
          maxLength={200}
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
      </label>
      {!template && templates.length > 0 && (
        <label>
          <span className="sm t2">Template</span>
          <select className="field" value={slug} onChange={(event) => setSlug(event.target.value)}>
            <option value="">None</option>
            {templates.map((each) => (
              <option key={each.slug} value={each.slug}>
                {each.title}
              </option>
            ))}
          </select>
        </label>
      )}
      {create.error && <ErrorNote error={create.error} />}
      <button type="submit" className="btn primary" disabled={create.isPending}>
        Create
      </button>
    </form>
  );
}

/** The button that creates a notebook from a template. */
export function UseTemplate({
  slug,
  title,
  buttonClass,
}: {
  slug: string;
  title: string;
  buttonClass: string;
}) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={buttonClass} onClick={() => setOpen(true)}>
        Use template
      </button>
      {open && (
        <Dialog label="New notebook" onClose={() => setOpen(false)}>
          <div className="confirm">
            <h2>New notebook from “{title}”</h2>
            <NewNotebookForm template={slug} />
          </div>
        </Dialog>
      )}
    </>
  );
}
