import { Dialog } from '../../ui/Dialog.tsx';
import { type TabSession, useTabSession } from './tabSession.ts';

interface TransactionBarProps {
  session: TabSession;
  disabled: boolean;
  onRun: (sql: string) => void;
}

/** Shows that the tab is in a transaction, with buttons that end it. */
export function TransactionBar({ session, disabled, onRun }: TransactionBarProps) {
  if (session.transaction === undefined) return null;
  return (
    <div className="transaction-bar" data-testid="transaction">
      <span className={`tag ${session.expired ? 'bad' : 'warn'}`} role="status">
        {session.expired ? 'Transaction expired' : 'Transaction open'}
      </span>
      <span className="mut ell grow">
        {session.expired
          ? 'Its changes were discarded. Roll back to run further statements.'
          : 'Only this tab sees its changes until you commit.'}
      </span>
      {!session.expired && (
        <button type="button" className="btn small" disabled={disabled} onClick={() => onRun('COMMIT')}>
          Commit
        </button>
      )}
      <button type="button" className="btn small" disabled={disabled} onClick={() => onRun('ROLLBACK')}>
        Roll back
      </button>
    </div>
  );
}

/** Marks a tab that is in a transaction, so that it is noticed while another tab is active. */
export function TransactionMark({ tab }: { tab: string }) {
  return useTabSession(tab).transaction === undefined ? null : <span className="tag warn">transaction</span>;
}

/** Confirms that a tab with an open transaction is to be closed. */
export function ConfirmRollback({ onCancel, onConfirm }: { onCancel: () => void; onConfirm: () => void }) {
  return (
    <Dialog label="Close the tab?" className="confirm-rollback" onClose={onCancel}>
      <h2>Close the tab?</h2>
      <p>Its open transaction will be rolled back.</p>
      <div className="row">
        <span className="grow" />
        <button type="button" className="btn" onClick={onCancel}>
          Cancel
        </button>
        <button type="button" className="btn danger" onClick={onConfirm}>
          Roll back and close
        </button>
      </div>
    </Dialog>
  );
}
