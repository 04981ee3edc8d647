import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { checkDashboard, saveDashboard } from '../../api/index.ts';
import type { DashboardResponse, DashboardSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { useHotkeys } from '../../ui/hotkeys.ts';
import { FileText, Plus, Redo2, Settings2, Type, Undo2 } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { cacheSavedDashboard, createDashboard } from '../dashboard-model/save.ts';
import { resourceOf } from '../dashboard-model/spec.ts';
import { YamlDialog } from '../resources/YamlDialog.tsx';
import { outsideSharedFolder } from '../sharing/folders.ts';
import { withSharingOf } from '../sharing/visibility.ts';
import { ConflictDialog } from './ConflictDialog.tsx';
import { SettingsForm } from './SettingsForm.tsx';
import type { DashboardDraft } from './useDashboardDraft.ts';

interface EditorHeaderProps {
  draft: DashboardDraft;
  stored: DashboardResponse | undefined;
  onAddChart: () => void;
  onAddText: () => void;
  onClose: () => void;
}

/** The toolbar of the dashboard editor: title, undo and redo, settings, add, discard and save. */
export function EditorHeader({ draft, stored, onAddChart, onAddText, onClose }: EditorHeaderProps) {
  const { spec, undo, redo } = draft;
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [yaml, setYaml] = useState(false);
  const slug = stored?.slug ?? '';
  const leave = (response: DashboardResponse) => {
    draft.discard();
    cacheSavedDashboard(client, response);
    navigate(`/d/${encodeURIComponent(response.slug)}`);
  };
  const save = useMutation({
    mutationFn: ({ spec, version }: { spec: DashboardSpec; version: number }) =>
      slug ? saveDashboard(slug, resourceOf(slug, spec, stored?.resource), version) : createDashboard(spec),
    onSuccess: leave,
  });
  const copy = useMutation({
    mutationFn: async () =>
      createDashboard({ ...(await outsideSharedFolder(spec)), title: `${spec.title} (copy)` }),
    onSuccess: leave,
  });
  const ready = spec.charts.length > 0 && spec.title.trim() !== '' && !save.isPending;
  const start = () => ready && save.mutate({ spec, version: draft.version });
  useHotkeys([
    { keys: 'ctrl+s', description: 'Save', run: start, inInputs: true },
    { keys: 'ctrl+z', description: 'Undo', run: () => undo?.() },
    { keys: 'ctrl+y', description: 'Redo', run: () => redo?.() },
    { keys: 'c', description: 'Add a chart', run: onAddChart },
  ]);
  const conflict = save.error instanceof WeirError && save.error.code === 'COMMIT_CONFLICT';
  return (
    <>
      <header className="page-head edit-head">
        <div className="crumb grow">
          <Link href="/d">Dashboards</Link>
          <span className="sep">/</span>
          <h1 className="sr">Edit {spec.title}</h1>
          <input
            className="title-input grow"
            aria-label="Dashboard title"
            value={spec.title}
            maxLength={200}
            onChange={(event) => draft.change({ ...spec, title: event.target.value })}
          />
        </div>
        <button
          type="button"
          className="btn ghost icon"
          aria-label="Undo"
          title="Undo (Ctrl Z)"
          disabled={!undo}
          onClick={() => undo?.()}
        >
          <Undo2 size={16} aria-hidden="true" />
        </button>
        <button
          type="button"
          className="btn ghost icon"
          aria-label="Redo"
          title="Redo (Ctrl Y)"
          disabled={!redo}
          onClick={() => redo?.()}
        >
          <Redo2 size={16} aria-hidden="true" />
        </button>
        <Popover
          title="Dashboard settings"
          label="Settings"
          align="right"
          width={320}
          buttonClass="btn ghost icon"
          button={<Settings2 size={16} aria-hidden="true" />}
        >
          {() => <SettingsForm spec={spec} onChange={draft.change} />}
        </Popover>
        <button type="button" className="btn ghost" onClick={() => setYaml(true)}>
          <FileText size={14} aria-hidden="true" />
          YAML
        </button>
        <button type="button" className="btn" onClick={onAddText}>
          <Type size={14} aria-hidden="true" />
          Text
        </button>
        <button type="button" className="btn" onClick={onAddChart}>
          <Plus size={14} aria-hidden="true" />
          Chart
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => {
            draft.discard();
            onClose();
          }}
        >
          {draft.dirty ? 'Discard' : 'Close'}
        </button>
        <button type="button" className="btn primary" disabled={!ready} title="Save (Ctrl S)" onClick={start}>
          Save
        </button>
      </header>
      {save.error && !conflict && <ErrorNote error={save.error} />}
      {copy.error && <ErrorNote error={copy.error} />}
      {conflict && (
        <ConflictDialog
          slug={slug}
          draft={draft}
          // Overwriting another user's version must not undo a change of its sharing.
          onOverwrite={({ resource, version }) =>
            save.mutate({ spec: withSharingOf(spec, resource.spec), version })
          }
          onCopy={() => copy.mutate()}
          onClose={() => save.reset()}
        />
      )}
      {yaml && (
        <YamlDialog
          resource={resourceOf(slug || 'new-dashboard', spec, stored?.resource)}
          edit={{
            check: (resource) => checkDashboard(slug || 'new-dashboard', resource),
            apply: (resource) => {
              setYaml(false);
              draft.change(resource.spec);
            },
          }}
          onClose={() => setYaml(false)}
        />
      )}
    </>
  );
}
