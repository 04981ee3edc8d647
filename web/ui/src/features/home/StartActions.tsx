import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Link, useLocation } from 'wouter';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { ChartColumn, LayoutDashboard, NotebookPen, Terminal, Upload } from '../../ui/icons.ts';
import { objectPath } from '../shell/sections.ts';
import { canUpload, useUploadTargets } from '../upload/targets.ts';

export function Tile({ icon: Icon, title, text }: { icon: typeof Upload; title: string; text: string }) {
  return (
    <>
      <Icon size={16} aria-hidden="true" />
      <b>{title}</b>
      <span className="sm mut">{text}</span>
    </>
  );
}

/** The ways to create something. Those that the user has no privilege for are left out. */
export function StartActions() {
  const targets = useUploadTargets();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const notebook = useMutation({
    mutationFn: async () => {
      const { createNotebook, emptyNotebook } = await import('../notebooks/store.ts');
      return createNotebook(client, await emptyNotebook('Untitled notebook'));
    },
    onSuccess: (slug) => navigate(objectPath('notebook', slug)),
  });
  return (
    <>
      <nav className="home-actions" aria-label="Create">
        <Link href="/explore">
          <Tile icon={ChartColumn} title="New chart" text="Explore a table without SQL" />
        </Link>
        <Link href="/new">
          <Tile icon={LayoutDashboard} title="New dashboard" text="Arrange charts and filters" />
        </Link>
        <button type="button" disabled={notebook.isPending} onClick={() => notebook.mutate()}>
          <Tile icon={NotebookPen} title="New notebook" text="Combine queries and text" />
        </button>
        <Link href="/sql/new">
          <Tile icon={Terminal} title="New query" text="Write SQL in the console" />
        </Link>
        {targets.data && canUpload(targets.data) && (
          <Link href="/upload">
            <Tile icon={Upload} title="Upload" text="CSV, Excel, JSON or Parquet" />
          </Link>
        )}
      </nav>
      {notebook.error && <ErrorNote error={notebook.error} />}
    </>
  );
}
