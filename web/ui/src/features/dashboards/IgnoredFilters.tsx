import type { ChartData, ChartSpec } from '../../api/types.ts';
import { Popover } from '../../ui/Popover.tsx';
import { filterTitle, isSet } from '../filters/choice.ts';
import type { View } from './view.ts';

export interface IgnoredFilter {
  title: string;
  reason: string;
}

const EXEMPT = 'The dashboard exempts this chart from the filter.';
const UNREACHED = 'This chart does not read the filtered field.';

/** Returns the filters that have a value but do not restrict a chart. */
export function ignoredFilters(
  chart: ChartSpec,
  view: View,
  data: Pick<ChartData, 'ignoredFilters' | 'ignoredCrossFilters'> | undefined,
  crossFilterLabels: Record<string, string>,
): IgnoredFilter[] {
  const declared = (view.filters ?? [])
    // A chart highlights its own selection.
    .filter(({ name }) => isSet(view.choices[name]) && view.sources?.[name] !== chart.name)
    .flatMap((filter) => {
      if (chart.ignoreFilters?.includes(filter.name)) return { title: filterTitle(filter), reason: EXEMPT };
      return data?.ignoredFilters?.includes(filter.name)
        ? { title: filterTitle(filter), reason: UNREACHED }
        : [];
    });
  const crossed = (data?.ignoredCrossFilters ?? []).flatMap((source) => {
    const title = crossFilterLabels[source];
    return title ? { title, reason: UNREACHED } : [];
  });
  return [...declared, ...crossed];
}

/** A card's notice of the filters that do not apply to it. A click shows the reasons. */
export function IgnoredFilters({ ignored }: { ignored: IgnoredFilter[] }) {
  const [first] = ignored;
  if (!first) return null;
  return (
    <Popover
      title="Filters that do not apply"
      align="right"
      width={280}
      buttonClass="tag warn ignored"
      button={
        <span className="ell">
          Ignores {ignored.length === 1 ? first.title : `${ignored.length} filters`}
        </span>
      }
    >
      {() => (
        <div className="note">
          {ignored.map(({ title, reason }) => (
            <p key={title}>
              <b>{title}:</b> {reason}
            </p>
          ))}
        </div>
      )}
    </Popover>
  );
}
