import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { ContentItem, Home } from '../../api/types.ts';
import { ago, dateTime } from '../../ui/format.ts';
import { Mail, TriangleAlert } from '../../ui/icons.ts';
import { CertifiedMark } from '../certification/CertifiedMark.tsx';
import { KINDS } from '../shell/kinds.ts';
import { objectPath } from '../shell/sections.ts';

interface CardProps {
  title: string;
  /** The text of a card without rows. Without it, such a card is left out. */
  empty?: string | undefined;
}

function Card({ title, empty, children }: CardProps & { children: ReactNode[] }) {
  if (children.length === 0 && !empty) return null;
  return (
    <section className="card" aria-label={title}>
      <div className="card-head">
        <h2>{title}</h2>
      </div>
      {children.length === 0 ? <p className="note mut">{empty}</p> : <ul>{children}</ul>}
    </section>
  );
}

/** A list of dashboards, notebooks and tables. Only a failure is marked. */
export function ItemsCard({ title, items, empty }: CardProps & { items: ContentItem[] }) {
  return (
    <Card title={title} empty={empty}>
      {items.map((item) => {
        const { icon: Icon, label } = KINDS[item.kind];
        return (
          <li key={`${item.kind}/${item.slug}`}>
            <Link href={objectPath(item.kind, item.slug)} className="home-item">
              <Icon size={16} className="mut" role="img" aria-label={label} />
              <span className="ell">{item.title}</span>
              <CertifiedMark kind={item.kind} slug={item.slug} />
              <span className="grow" />
              {item.state === 'FAILING' && <Failure text="failing" />}
              <span className="sm mut ell home-owner">{item.owner}</span>
              <When at={item.visitedEpochMillis ?? item.updatedEpochMillis} />
            </Link>
          </li>
        );
      })}
    </Card>
  );
}

export function AttentionCard({ items }: { items: Home['attention'] }) {
  return (
    <Card title="Needs attention">
      {items.map((item, i) => (
        <li key={i}>
          <Link href={item.link} className="home-item" title={item.detail}>
            <TriangleAlert size={16} className="warn" aria-hidden="true" />
            <span className="ell">
              {item.title} <span className="mut">{item.detail}</span>
            </span>
          </Link>
        </li>
      ))}
    </Card>
  );
}

/** The user's reports with the outcome of their last run. */
export function ReportsCard({ reports, empty }: Pick<CardProps, 'empty'> & { reports: Home['reports'] }) {
  return (
    <Card title="Reports" empty={empty}>
      {reports.map(({ slug, title, suspended, lastRun }) => (
        <li key={slug}>
          <Link href={objectPath('report', slug)} className="home-item">
            <Mail size={16} className="mut" aria-hidden="true" />
            <span className="ell grow">{title}</span>
            {suspended && <span className="tag">paused</span>}
            {lastRun?.state === 'FAILED' ? (
              <Failure text="failed" />
            ) : (
              <span className="sm mut">
                {!lastRun ? 'not run yet' : lastRun.state === 'SENT' ? 'sent' : 'nothing to send'}
              </span>
            )}
            {lastRun && <When at={lastRun.endedEpochMillis} />}
          </Link>
        </li>
      ))}
    </Card>
  );
}

function Failure({ text }: { text: string }) {
  return (
    <span className="tag bad">
      <TriangleAlert size={12} aria-hidden="true" />
      {text}
    </span>
  );
}

function When({ at }: { at: number | null | undefined }) {
  return at == null ? null : (
    <time className="sm mut tn when" dateTime={new Date(at).toISOString()} title={dateTime(at)}>
      {ago(at)}
    </time>
  );
}
