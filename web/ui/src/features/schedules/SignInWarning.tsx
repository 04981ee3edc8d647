import { useQuery } from '@tanstack/react-query';
import { listScheduleWarnings } from '../../api/reports.ts';
import { dateTime } from '../../ui/format.ts';
import './schedules.css';

const TIMESTAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ(?=,)/;

interface SignInWarningProps {
  /** The stored object whose authors are checked. */
  of?: { report: string } | { notebook: string };
  /** Whether the current user is checked, who becomes an author by saving. */
  editing?: boolean;
}

/** Warns that a schedule stops when an author's roles from the identity provider expire. */
export function SignInWarning({ of, editing = false }: SignInWarningProps) {
  const { data = [] } = useQuery({
    queryKey: ['schedule-warnings', of, editing],
    queryFn: () => Promise.all([of ? listScheduleWarnings(of) : [], editing ? listScheduleWarnings({}) : []]),
    staleTime: 0,
  });
  return [...new Set(data.flat())].map((warning) => (
    <p key={warning} className="note sign-in-warning" role="status">
      {warning.replace(TIMESTAMP, (time) => dateTime(Date.parse(time)))}
    </p>
  ));
}
