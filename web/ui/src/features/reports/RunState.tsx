import type { ReportRun } from '../../api/types.ts';

/** Shows the outcome of a report run as a colored tag. A run with a skipped user or a failed chart has a message. */
export function RunState({ run: { state, message } }: { run: ReportRun }) {
  const sent = message ? ['warn', 'partly sent'] : ['ok', 'sent'];
  const [tone, label] = { SENT: sent, QUIET: ['', 'skipped'], FAILED: ['bad', 'failed'] }[state];
  return (
    <span className={`tag ${tone}`} title={message}>
      {label}
    </span>
  );
}

/** Describes a run: `Sent to 2 recipients. Skipped ada: no email address.` */
export const describeRun = ({ sent, message }: ReportRun) =>
  [sent > 0 && `Sent to ${sent} ${sent === 1 ? 'recipient' : 'recipients'}.`, message]
    .filter(Boolean)
    .join(' ');
