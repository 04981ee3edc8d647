import type { ReactNode } from 'react';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Mail, Plus, Users, X } from '../../ui/icons.ts';
import { RecipientSearch } from './RecipientSearch.tsx';
import type { SourceRef } from './source.ts';
import { addToMail, mailList, type Recipient, removeFromMail } from './spec.ts';
import { MailWarning, SubscriberNote, useSubscriberStates } from './subscribers.tsx';

type WebhookType = NonNullable<NonNullable<Recipient['webhook']>['type']>;
const WEBHOOK_TYPES: Record<WebhookType, string> = { Slack: 'Slack', Teams: 'Microsoft Teams', Json: 'JSON' };

interface RecipientFieldsProps {
  /** The slug of the report; undefined for a new one. */
  report: string | undefined;
  source: SourceRef | null;
  recipients: Recipient[];
  onChange: (recipients: Recipient[]) => void;
}

function Row({ name, onRemove, children }: { name: string; onRemove: () => void; children: ReactNode }) {
  return (
    <li>
      <div className="grow">{children}</div>
      <button
        type="button"
        className="btn ghost small icon"
        aria-label={`Remove ${name}`}
        title="Remove"
        onClick={onRemove}
      >
        <X size={14} aria-hidden="true" />
      </button>
    </li>
  );
}

/** Edits the users, addresses, webhooks and bucket paths that receive a report. */
export function RecipientFields({ report, source, recipients, onChange }: RecipientFieldsProps) {
  const users = mailList(recipients, 'users');
  const { stateOf, error } = useSubscriberStates(report, source, users);
  const addButton = (label: string, recipient: Recipient) => (
    <button type="button" className="btn ghost small" onClick={() => onChange([...recipients, recipient])}>
      <Plus size={12} aria-hidden="true" />
      {label}
    </button>
  );
  return (
    <>
      <MailWarning />
      <RecipientSearch
        users={users}
        required={recipients.length === 0}
        onAdd={(list, value) => onChange(addToMail(recipients, list, value))}
      />
      {recipients.length > 0 && (
        <ul className="recipients">
          {users.map((name) => (
            <Row key={name} name={name} onRemove={() => onChange(removeFromMail(recipients, 'users', name))}>
              <Users size={14} aria-hidden="true" />
              <b>{name}</b>
              <SubscriberNote state={stateOf(name)} />
            </Row>
          ))}
          {mailList(recipients, 'to').map((address) => (
            <Row
              key={`to ${address}`}
              name={address}
              onRemove={() => onChange(removeFromMail(recipients, 'to', address))}
            >
              <Mail size={14} aria-hidden="true" />
              <b>{address}</b>
            </Row>
          ))}
          {recipients.map(
            (recipient, i) =>
              !recipient.mail && (
                <Row
                  key={`entry ${i}`}
                  name={recipient.webhook ? 'the webhook' : 'the bucket path'}
                  onRemove={() => onChange(recipients.toSpliced(i, 1))}
                >
                  <Destination
                    recipient={recipient}
                    onChange={(next) => onChange(recipients.with(i, next))}
                  />
                </Row>
              ),
          )}
        </ul>
      )}
      {error && <ErrorNote error={error} />}
      <div className="field-row">
        {addButton('Slack, Teams or webhook', { webhook: { type: 'Slack', url: '' } })}
        {addButton('File in the bucket', { bucket: { prefix: 'reports/' } })}
      </div>
      <p className="sm t2">
        A Weir user gets only the rows that both of you may see.{' '}
        <b>Other email addresses, webhooks and the bucket get your view, with all rows that you can see.</b>
      </p>
    </>
  );
}

function Destination({ recipient, onChange }: { recipient: Recipient; onChange: (next: Recipient) => void }) {
  const { webhook, bucket } = recipient;
  if (!webhook) {
    return (
      <>
        <span>Bucket</span>
        <input
          className="field mono grow"
          aria-label="Path in the bucket"
          required
          maxLength={1000}
          value={bucket?.prefix}
          onChange={(event) => onChange({ bucket: { ...bucket, prefix: event.target.value } })}
        />
      </>
    );
  }
  return (
    <>
      <select
        className="field"
        aria-label="Webhook type"
        value={webhook.type ?? 'Json'}
        onChange={(event) => onChange({ webhook: { ...webhook, type: event.target.value as WebhookType } })}
      >
        {Object.entries(WEBHOOK_TYPES).map(([type, label]) => (
          <option key={type} value={type}>
            {label}
          </option>
        ))}
      </select>
      {webhook.urlSecretRef ? (
        <span className="sm mut">The URL is in the secret {webhook.urlSecretRef.name}.</span>
      ) : (
        <input
          className="field grow"
          type="url"
          aria-label="Webhook URL"
          placeholder="https://"
          required
          maxLength={2000}
          value={webhook.url}
          onChange={(event) => onChange({ webhook: { ...webhook, url: event.target.value } })}
        />
      )}
    </>
  );
}
