import type { ObjectName } from '../../api/library.ts';
import { BadgeCheck } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';
import { describeCertification, useCertification } from './CertifiedMark.tsx';

/** The certified mark for a page header. It opens the details, also without a mouse. */
export function CertifiedBadge(object: ObjectName) {
  const mark = useCertification(object);
  if (!mark) return null;
  const text = describeCertification(mark);
  const label = mark.changed ? 'Certified, edited since' : 'Certified';
  return (
    <Popover
      title="Certification"
      label={label}
      hint={text}
      width={300}
      buttonClass={`tag certified ${mark.changed ? 'warn' : 'ok'}`}
      button={
        <>
          <BadgeCheck size={12} aria-hidden="true" />
          <span>{label}</span>
        </>
      }
    >
      {() => <p className="certified-details">{text}</p>}
    </Popover>
  );
}
