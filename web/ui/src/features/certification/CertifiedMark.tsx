import { useQuery } from '@tanstack/react-query';
import { type Certification, listCertifications, type ObjectName } from '../../api/library.ts';
import { dateTime } from '../../ui/format.ts';
import { BadgeCheck } from '../../ui/icons.ts';
import { useLoadedSession } from '../session/session.ts';

export const CERTIFICATIONS_KEY = ['certifications'];

/** Returns the mark of an object. All marks of a page share one request, which a guest does not send. */
export function useCertification({ kind, slug }: ObjectName): Certification | undefined {
  const marks = useQuery({
    queryKey: CERTIFICATIONS_KEY,
    queryFn: listCertifications,
    enabled: useLoadedSession() !== undefined,
    staleTime: 1000,
  });
  return marks.data?.find((mark) => mark.kind === kind && mark.slug === slug);
}

export function describeCertification(mark: Certification): string {
  const source = mark.declared ? 'in its resource' : `by ${mark.certifiedBy}`;
  const edited = mark.changed ? ', and edited since' : '';
  return `Certified ${source} on ${dateTime(mark.certifiedEpochMillis)}${edited}. ${mark.note}`.trim();
}

/** An icon that shows that an object is certified; nothing if it is not. It may be part of a link. */
export function CertifiedMark(object: ObjectName) {
  const mark = useCertification(object);
  if (!mark) return null;
  const text = describeCertification(mark);
  return (
    <span role="img" aria-label={text} title={text} className={`certified ${mark.changed ? 'warn' : 'ok'}`}>
      <BadgeCheck size={14} aria-hidden="true" strokeDasharray={mark.changed ? '3 3' : undefined} />
    </span>
  );
}
