import { type ReactNode, useRef, useState } from 'react';
import { Dialog } from '../../ui/Dialog.tsx';
import '../../ui/forms.css';
import './schedules.css';

interface FormDialogProps {
  label: string;
  /** Whether closing the dialog would discard changes. */
  dirty: boolean;
  /** The buttons that follow Cancel, including the submit button. */
  actions: ReactNode;
  /** Shown above the buttons, where it is visible without scrolling. */
  problem?: ReactNode;
  onSubmit: () => void;
  onClose: () => void;
  children: ReactNode;
}

/** A long form in a dialog. Escape and a click outside discard changes only after a confirmation. */
export function FormDialog({ label, dirty, actions, problem, onSubmit, onClose, children }: FormDialogProps) {
  const form = useRef<HTMLFormElement>(null);
  const [confirming, setConfirming] = useState(false);
  const dismiss = () => (dirty && form.current?.closest('dialog')?.open ? setConfirming(true) : onClose());
  return (
    <Dialog label={label} className="form-dialog" onClose={dismiss}>
      <form
        ref={form}
        onSubmit={(event) => {
          event.preventDefault();
          setConfirming(false);
          onSubmit();
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || !dirty) return;
          event.preventDefault();
          setConfirming(!confirming);
        }}
      >
        <div className="card-head">
          <h2>{label}</h2>
        </div>
        <div className="form-body scroll">{children}</div>
        {problem && <div className="form-problem scroll">{problem}</div>}
        <div className="dialog-foot">
          {confirming && (
            <span className="grow sm warn" role="alert">
              You have unsaved changes.
            </span>
          )}
          <button type="button" className={`btn ${confirming ? 'danger' : ''}`} onClick={onClose}>
            {confirming ? 'Discard' : 'Cancel'}
          </button>
          {actions}
        </div>
      </form>
    </Dialog>
  );
}

/** A titled group of fields in a `FormDialog`. */
export const FormSection = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className="form-section" aria-label={title}>
    <h3>{title}</h3>
    <div>{children}</div>
  </section>
);
