import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { WeirError } from '../../api/client.ts';
import { listNextRuns } from '../../api/reports.ts';
import { locale, zone } from '../../ui/format.ts';

/** Formats times in a zone. Falls back to the browser's zone for an ID that only the server knows. */
function describe(times: number[], timeZone: string): string {
  const style = {
    weekday: 'short',
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
  } as const;
  try {
    const format = new Intl.DateTimeFormat(locale(), { ...style, timeZone });
    return `${times.map((time) => format.format(time)).join(' · ')} (${timeZone})`;
  } catch {
    return describe(times, zone());
  }
}

/** Shows the next times of a schedule as the server computes them, or the reason why it is invalid. */
export function NextRuns({ cron, timeZone }: { cron: string; timeZone: string }) {
  const { data, error } = useQuery({
    queryKey: ['next-runs', cron, timeZone],
    queryFn: async ({ signal }) =>
      describe((await listNextRuns(cron, timeZone, signal)).epochMillis, timeZone),
    placeholderData: keepPreviousData,
    staleTime: 0,
    retry: false,
  });
  const hint = error instanceof WeirError && error.hint ? `; ${error.hint}` : '';
  return (
    <p className={`sm tn next-runs ${error ? 'bad' : 'mut'}`} role="status">
      {error ? `${error.message}${hint}` : data && `Next runs: ${data}`}
    </p>
  );
}
