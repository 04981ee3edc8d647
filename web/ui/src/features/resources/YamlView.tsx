import { stringify } from 'yaml';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { saveFile } from '../../ui/saveFile.ts';
import '../../ui/forms.css';
import './resources.css';

interface YamlViewProps {
  resource: { kind: string; metadata: { name: string } };
  onClose: () => void;
}

/** Shows the resource that would define a role or connection, which the server does not store as YAML. */
export function YamlView({ resource, onClose }: YamlViewProps) {
  // YAML 1.1 quotes names such as `y` and `no`, which kubectl would read as booleans.
  const text = stringify(resource, { version: '1.1', lineWidth: 0 });
  const file = `${resource.metadata.name}.yaml`;
  return (
    <Dialog label="YAML" className="wide-dialog" onClose={onClose}>
      <div className="card-head">
        <h2 className="grow">{file}</h2>
        <CopyButton text={text} label="Copy" />
      </div>
      <textarea
        className="field mono yaml-text"
        aria-label={`The ${resource.kind} as YAML`}
        readOnly
        value={text}
      />
      <div className="dialog-foot">
        <span className="grow sm mut">
          Set warehouseRef to the name of your Warehouse before you apply it.
        </span>
        <button type="button" className="btn" onClick={() => saveFile(file, text, 'application/yaml')}>
          Download
        </button>
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}
