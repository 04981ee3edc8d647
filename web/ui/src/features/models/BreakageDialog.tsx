import { Dialog } from '../../ui/Dialog.tsx';
import { Warnings } from '../../ui/Warnings.tsx';

/** A save that waits for confirmation, because it breaks other content. */
export interface Breakage {
  warnings: string[];
  confirm: () => void;
  cancel: () => void;
}

const TITLE = 'Save and break other content?';

export const BreakageDialog = ({ breakage: { warnings, confirm, cancel } }: { breakage: Breakage }) => (
  <Dialog label={TITLE} className="wide-dialog" onClose={cancel}>
    <div className="card-head">
      <h2 className="grow">{TITLE}</h2>
    </div>
    <Warnings warnings={warnings} />
    <div className="dialog-foot">
      <button type="button" className="btn" onClick={cancel}>
        Keep editing
      </button>
      <button type="button" className="btn primary" onClick={confirm}>
        Save anyway
      </button>
    </div>
  </Dialog>
);
