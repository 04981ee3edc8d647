import type { ReportSpec } from '../../api/reports.ts';
import type { Report } from '../../api/types.ts';
import { isSame } from '../resources/changes.ts';

// The form edits the resource's own spec, so fields that it does not show are retained.

export type Recipient = ReportSpec['recipients'][number];
export type Condition = NonNullable<ReportSpec['condition']>;
export type Format = NonNullable<ReportSpec['format']>;
export type MailList = 'users' | 'to';

export const FORMATS: Record<Format, { label: string; extension: string }> = {
  Pdf: { label: 'PDF', extension: 'pdf' },
  Png: { label: 'Image (PNG)', extension: 'png' },
  Html: { label: 'HTML', extension: 'html' },
  Excel: { label: 'Excel', extension: 'xlsx' },
  Csv: { label: 'CSV', extension: 'csv' },
};

export const OPERATORS: Record<Condition['operator'], string> = {
  Above: 'is above',
  AtLeast: 'is at least',
  Below: 'is below',
  AtMost: 'is at most',
  Equal: 'equals',
  NotEqual: 'does not equal',
};

/** The resource's limit on the users, and on the addresses, of one `mail` entry. */
const MAIL_LIST_MAX = 100;

/** Returns the users or the addresses of all `mail` entries. */
export const mailList = (recipients: Recipient[], list: MailList) => [
  ...new Set(recipients.flatMap(({ mail }) => mail?.[list] ?? [])),
];

/** Adds a user or an address to the first `mail` entry that has room. */
export function addToMail(recipients: Recipient[], list: MailList, value: string): Recipient[] {
  if (mailList(recipients, list).includes(value)) return recipients;
  const at = recipients.findIndex(({ mail }) => mail && (mail[list]?.length ?? 0) < MAIL_LIST_MAX);
  const mail = recipients[at]?.mail;
  return mail
    ? recipients.with(at, { mail: { ...mail, [list]: [...(mail[list] ?? []), value] } })
    : [...recipients, { mail: { [list]: [value] } }];
}

/** Removes a user or an address, and the `mail` entries that become empty. */
export const removeFromMail = (recipients: Recipient[], list: MailList, value: string): Recipient[] =>
  recipients.flatMap((recipient) => {
    if (!recipient.mail?.[list]?.includes(value)) return [recipient];
    const rest = recipient.mail[list].filter((other) => other !== value);
    const mail = { ...recipient.mail, [list]: rest.length > 0 ? rest : undefined };
    return mail.users || mail.to ? [{ mail }] : [];
  });

/** A CSV file holds one result. */
export const allowsCsv = ({ sql, chart }: ReportSpec['content']) => sql !== undefined || chart !== undefined;

/** Replaces the content, and resets the settings that applied only to the old content. */
export function withContent(spec: ReportSpec, content: ReportSpec['content']): ReportSpec {
  const sameSource = isSame(
    [content.dashboardRef, content.notebookRef],
    [spec.content.dashboardRef, spec.content.notebookRef],
  );
  const { condition } = spec;
  const unset =
    content.sql === undefined ? { chart: '', column: '' } : { chart: undefined, column: undefined, sql: '' };
  return {
    ...spec,
    content,
    ...(spec.format === 'Csv' && !allowsCsv(content) && { format: 'Excel' }),
    // The alert stays an alert: the user must choose its value again.
    ...(condition?.chart !== undefined && !sameSource && { condition: { ...condition, ...unset } }),
  };
}

/** Returns the top-level fields that differ between two versions. */
export const changedFields = (old: ReportSpec, now: ReportSpec) =>
  (Object.keys({ ...old, ...now }) as (keyof ReportSpec)[]).filter(
    (field) => !isSame(old[field], now[field]),
  );

/** Applies the fields that changed from `base` to `mine` to a newer version. */
export const rebase = (base: ReportSpec, mine: ReportSpec, theirs: ReportSpec): ReportSpec => ({
  ...theirs,
  ...Object.fromEntries(changedFields(base, mine).map((field) => [field, mine[field]])),
});

/** Wraps a spec in a resource, without the status and the metadata that the server maintains. */
export const resourceOf = (
  { name, namespace, labels, annotations }: Report['metadata'],
  spec: ReportSpec,
): Report => ({
  apiVersion: 'weir.dev/v1alpha1',
  kind: 'Report',
  metadata: { name, namespace, labels, annotations },
  spec,
});

export const reportKey = (slug: string) => ['report', slug];
export const reportPath = (slug: string) => `/reports/${encodeURIComponent(slug)}`;
