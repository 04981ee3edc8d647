import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Download } from '../../ui/icons.ts';
import { saveFile } from '../../ui/saveFile.ts';
import { fromYaml, type Resource, toYaml } from './yaml.ts';
import './resources.css';

interface YamlDialogProps<R extends Resource> {
  resource: R;
  /** Callbacks for editing; undefined for a read-only view. */
  edit?: {
    /** Validates the resource on the server, and rejects if it is invalid. */
    check: (resource: R) => Promise<unknown>;
    apply: (resource: R) => void;
  };
  onClose: () => void;
}

/** Shows a dashboard or notebook as YAML, to copy, download or edit. */
export function YamlDialog<R extends Resource>({ resource, edit, onClose }: YamlDialogProps<R>) {
  const [text, setText] = useState(() => toYaml(resource));
  const apply = useMutation({
    mutationFn: async () => {
      const next = fromYaml<R>(text, resource.kind);
      // Validate under the original metadata: a name edited in the YAML is ignored on save.
      await edit?.check({ ...next, metadata: resource.metadata });
      return next;
    },
    onSuccess: (next) => edit?.apply(next),
  });
  return (
    <Dialog label="YAML" className="wide-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">{resource.metadata.name}.yaml</h2>
        <CopyButton text={text} label="Copy" />
        <button
          type="button"
          className="btn ghost small icon"
          aria-label="Download"
          title="Download"
          onClick={() => saveFile(`${resource.metadata.name}.yaml`, text, 'application/yaml')}
        >
          <Download size={14} aria-hidden="true" />
        </button>
      </div>
      <textarea
        className="field mono yaml-text"
        aria-label={`The ${resource.kind.toLowerCase()} as YAML`}
        spellCheck={false}
        readOnly={!edit}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      {apply.error && <ErrorNote error={apply.error} />}
      <div className="dialog-foot">
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
        {edit && (
          <button
            type="button"
            className="btn primary"
            disabled={apply.isPending}
            onClick={() => apply.mutate()}
          >
            Apply
          </button>
        )}
      </div>
    </Dialog>
  );
}
