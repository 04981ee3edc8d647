import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { createPatch, type DraftTarget, proposeChange, type SourceFile } from '../../api/drafts.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Loading } from '../../ui/Loading.tsx';
import { saveFile } from '../../ui/saveFile.ts';
import '../../ui/forms.css';
import './drafts.css';

/** Shows a draft's diff, and pushes it as a branch or downloads it as a patch. */
export function ProposalDialog({
  draft,
  source,
  onClose,
}: {
  draft: DraftTarget;
  source: string;
  onClose: () => void;
}) {
  const [message, setMessage] = useState(`Update the ${draft.kind} ${source}`);
  const [file, setFile] = useState<SourceFile | null>(null);
  // Each request fetches the repository, so it is sent once while the dialog is open.
  const { data, error, isPending } = useQuery({
    queryKey: ['patch', draft, file],
    queryFn: () => createPatch(draft, file),
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
    refetchOnWindowFocus: false,
    retry: false,
  });
  const push = useMutation({ mutationFn: () => proposeChange(draft, message) });
  const canPush = !error && !file && !push.data;
  return (
    <Dialog label="Propose change" className="proposal-dialog" onClose={onClose}>
      <div className="save-form">
        <h2>Propose change</h2>
        {isPending && <Loading label="Reading the source" />}
        {error && <ErrorNote error={error} />}
        {(error || file) && <SourcePicker onChange={setFile} />}
        {data && <Diff patch={data.patch} />}
        {canPush && (
          <label>
            Commit message
            <textarea
              className="field"
              rows={3}
              maxLength={5000}
              value={message}
              onChange={(event) => setMessage(event.target.value)}
            />
          </label>
        )}
        <p className="sm t2">
          The draft's {draft.kind === 'report' ? 'paused state' : 'sharing'} is not part of the change.
          {draft.kind === 'notebook' && ' The schedule changes only if the draft has its own.'}
        </p>
        {push.error && <ErrorNote error={push.error} />}
        {push.data && (
          <p role="status">
            Pushed the branch <code>{push.data.branch}</code>. Open a pull request for it, and delete this
            draft after the merge.
          </p>
        )}
      </div>
      <div className="dialog-foot">
        <button
          type="button"
          className="btn"
          disabled={!data}
          onClick={() => data && saveFile(`${source}.patch`, data.patch, 'text/x-diff')}
        >
          Download patch
        </button>
        <span className="grow" />
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
        {canPush && (
          <button
            type="button"
            className="btn primary"
            disabled={!data || !message.trim() || push.isPending}
            onClick={() => push.mutate()}
          >
            Push branch
          </button>
        )}
      </div>
    </Dialog>
  );
}

function Diff({ patch }: { patch: string }) {
  // The first two lines repeat the path of the third.
  const [path, ...lines] = patch.trimEnd().split('\n').slice(2);
  return (
    <pre className="code">
      <strong>{path?.replace(/^\+\+\+ ("?)b\//, '$1')}</strong>
      {[...lines.entries()].map(([number, line]) => (
        <span key={number} data-change={line[0]}>
          {line}
        </span>
      ))}
    </pre>
  );
}

function SourcePicker({ onChange }: { onChange: (file: SourceFile) => void }) {
  const [directory, setDirectory] = useState('');
  const read = useMutation({
    mutationFn: async (chosen: File) => ({
      path: [...directory.split('/').filter(Boolean), chosen.name].join('/'),
      // File.text() drops a byte order mark, which the patch's context must have.
      text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(await chosen.arrayBuffer()),
    }),
    onSuccess: (file) => onChange(file),
  });
  return (
    <>
      <label>
        Directory in the repository
        <input
          className="field"
          value={directory}
          onChange={(event) => setDirectory(event.target.value)}
          onBlur={() => read.variables && read.mutate(read.variables)}
        />
      </label>
      <label>
        Your copy of the source file
        <input
          type="file"
          accept=".yaml,.yml,.json"
          onChange={({ target }) => target.files?.[0] && read.mutate(target.files[0])}
        />
      </label>
      {read.error && <ErrorNote error={read.error} />}
    </>
  );
}
