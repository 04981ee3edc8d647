import { cloneElement, type ReactElement, type ReactNode, useId } from 'react';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import '../../ui/forms.css';
import './admin.css';

interface FormDialogProps {
  title: string;
  /** The button that submits the form; without it, the dialog only has *Close*. */
  submit?: { label: string; run: () => void; pending?: boolean; danger?: boolean } | undefined;
  error?: unknown;
  /** Content at the start of the footer. */
  footer?: ReactNode;
  wide?: boolean;
  onClose: () => void;
  children: ReactNode;
}

/** A dialog with a title, fields and buttons. */
export function FormDialog({ title, submit, error, footer, wide, onClose, children }: FormDialogProps) {
  return (
    <Dialog label={title} className={`admin-dialog${wide ? ' wide' : ''}`} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!submit?.pending) submit?.run();
        }}
      >
        <div className="admin-form">
          <h2>{title}</h2>
          {children}
          {error != null && <ErrorNote error={error} />}
        </div>
        <div className="dialog-foot">
          {footer}
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            {submit ? 'Cancel' : 'Close'}
          </button>
          {submit && (
            <button
              type="submit"
              className={`btn ${submit.danger ? 'danger' : 'primary'}`}
              disabled={submit.pending}
            >
              {submit.label}
            </button>
          )}
        </div>
      </form>
    </Dialog>
  );
}

interface FieldProps {
  label: string;
  hint?: string | undefined;
  children: ReactElement<{ id?: string; 'aria-describedby'?: string }>;
}

/** A control with its label and an optional hint. */
export function Field({ label, hint, children }: FieldProps) {
  const id = useId();
  return (
    <div className="admin-field">
      <label htmlFor={id}>{label}</label>
      {cloneElement(children, { id, ...(hint && { 'aria-describedby': `${id}-hint` }) })}
      {hint && (
        <span id={`${id}-hint`} className="sm mut">
          {hint}
        </span>
      )}
    </div>
  );
}

interface CheckboxProps {
  checked: boolean;
  disabled?: boolean;
  onChange: (checked: boolean) => void;
  children: ReactNode;
}

/** A checkbox with its label. */
export function Checkbox({ checked, disabled, onChange, children }: CheckboxProps) {
  return (
    <label className="admin-check">
      <input
        type="checkbox"
        checked={checked}
        disabled={disabled}
        onChange={(event) => onChange(event.target.checked)}
      />
      <span>{children}</span>
    </label>
  );
}
