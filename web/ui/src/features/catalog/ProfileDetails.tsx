import type { ColumnProfile } from '../../api/activity.ts';
import { dataTime, exact, formatCell, percent, typeKind } from '../../ui/format.ts';

/** Formats a share so that one that is neither 0 nor 1 is never rounded to either. */
export function shareText(count: number, total: number): string {
  const share = count / total;
  if (share > 0 && share < 0.001) return '< 0.1%';
  return share < 1 && share > 0.999 ? '> 99.9%' : percent(share);
}

function Value({ text, type }: { text: string; type: string }) {
  return text === '' ? <span className="mut mono">''</span> : formatCell(text, type);
}

/** Shows the counts, bounds, histogram and most frequent values of one column. */
export function ProfileDetails({ profile }: { profile: ColumnProfile }) {
  const { type, rows, nulls, distinct, min, max, sampled, top } = profile;
  return (
    <div className="profile-details">
      <dl className="facts">
        <dt>Rows</dt>
        <dd>{exact(rows)}</dd>
        <dt>NULLs</dt>
        <dd>{nulls === 0 ? 'none' : `${exact(nulls)} (${shareText(nulls, rows)})`}</dd>
        {distinct != null && (
          <>
            <dt>Distinct</dt>
            <dd>{sampled ? `about ${exact(Number(distinct.toPrecision(2)))}` : exact(distinct)}</dd>
          </>
        )}
        {min != null && max != null && (
          <>
            <dt>Min</dt>
            <dd>
              <Value text={min} type={type} />
            </dd>
            <dt>Max</dt>
            <dd>
              <Value text={max} type={type} />
            </dd>
          </>
        )}
      </dl>
      <Histogram profile={profile} />
      {top[0] && (top[0].count > 1 || !profile.histogram.length) && <TopValues profile={profile} />}
      {top[0]?.count === 1 && !sampled && <p className="sm mut">No value occurs more than once.</p>}
      {sampled && (
        <p className="sm t2">
          The distinct count is an estimate. The distribution is that of a random sample of{' '}
          {exact(profile.profiledValues)} values.
        </p>
      )}
    </div>
  );
}

function Histogram({ profile: { histogram, type, column } }: { profile: ColumnProfile }) {
  const [first, last] = [histogram[0], histogram.at(-1)];
  if (!first || !last) return null;
  const grain = first.to - first.from < 60_000 ? 'second' : undefined;
  const bound = (value: number) =>
    typeKind(type) === 'time' ? dataTime(value, grain) : formatCell(value, 'DOUBLE');
  const largest = Math.max(...histogram.map((bin) => bin.count));
  return (
    <figure>
      <ol className="profile-bins" aria-label={`Histogram of ${column}`}>
        {histogram.map(({ from, to, count }) => {
          const text = `${bound(from)} to under ${bound(to)}: ${exact(count)}`;
          return (
            <li key={from} title={text}>
              {count > 0 && <i style={{ height: `${(count / largest) * 100}%` }} />}
              <span className="sr">{text}</span>
            </li>
          );
        })}
      </ol>
      <figcaption className="xs mut tn">
        <span>{bound(first.from)}</span>
        <span>tallest bar: {exact(largest)}</span>
        <span>{bound(last.to)}</span>
      </figcaption>
    </figure>
  );
}

function TopValues({ profile: { top, type, profiledValues, column } }: { profile: ColumnProfile }) {
  const largest = top[0]?.count ?? 1;
  return (
    <ol className="profile-top" aria-label={`Most frequent values of ${column}`}>
      {top.map(({ value, count }, i) => (
        <li key={i}>
          <span className="ell" title={value}>
            <Value text={value} type={type} />
          </span>
          <i style={{ width: `${(count / largest) * 100}%` }} />
          <span className="tn">{exact(count)}</span>
          <span className="tn mut" title="Share of the values other than NULL">
            {shareText(count, profiledValues)}
          </span>
        </li>
      ))}
    </ol>
  );
}
