import { useQuery } from '@tanstack/react-query';
import { loadDashboard } from '../../api/index.ts';
import type { ChartLink } from '../../api/links.ts';
import type { FilterSpec } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { Plus, X } from '../../ui/icons.ts';
import { dashboardKey } from '../dashboard-model/keys.ts';
import { useDashboards } from '../dashboard-model/save.ts';
import { filterTitle } from '../filters/choice.ts';
import { slugOf } from '../reports/source.ts';
import { metadataOf } from '../resources/names.ts';
import './links.css';

const LINKS_MAX = 10;

interface LinkFieldsProps {
  links: ChartLink[] | undefined;
  /** The Kubernetes namespace of the dashboard, in which its links are resolved. */
  namespace: string;
  /** The labels of the result columns that identify a mark, by their names. */
  columns: Record<string, string>;
  /** The filters of the chart's dashboard. */
  filters: FilterSpec[];
  onChange: (links: ChartLink[] | undefined) => void;
}

/** Edits the links from the marks of a chart to other dashboards. */
export function LinkFields({ links = [], onChange, ...context }: LinkFieldsProps) {
  const dashboards = useDashboards();
  const targets = (dashboards.data ?? [])
    .map(({ slug, title }) => ({ ...metadataOf(slug), title }))
    .filter(({ namespace = 'default' }) => namespace === context.namespace);
  const [first] = targets;
  return (
    <div className="link-fields">
      {links.map((link, i) => (
        <fieldset key={i} aria-label={`Link ${i + 1}`}>
          <div className="row">
            <label className="grow">
              <span className="sm t2">Open dashboard</span>
              <select
                className="field"
                value={link.dashboard}
                onChange={({ target }) =>
                  onChange(links.with(i, { dashboard: target.value, title: link.title }))
                }
              >
                {!targets.some(({ name }) => name === link.dashboard) && (
                  <option value={link.dashboard}>{link.dashboard}</option>
                )}
                {targets.map(({ name, title }) => (
                  <option key={name} value={name}>
                    {title}
                  </option>
                ))}
              </select>
            </label>
            <button
              type="button"
              className="btn ghost icon"
              aria-label={`Remove link ${i + 1}`}
              onClick={() => onChange(links.length > 1 ? links.toSpliced(i, 1) : undefined)}
            >
              <X size={14} aria-hidden="true" />
            </button>
          </div>
          <label>
            <span className="sm t2">Menu text</span>
            <input
              className="field"
              maxLength={200}
              placeholder={`Open ${targets.find(({ name }) => name === link.dashboard)?.title ?? link.dashboard}`}
              value={link.title ?? ''}
              onChange={({ target }) =>
                onChange(links.with(i, { ...link, title: target.value || undefined }))
              }
            />
          </label>
          <FilterSources {...context} link={link} onChange={(next) => onChange(links.with(i, next))} />
        </fieldset>
      ))}
      {dashboards.error && <ErrorNote error={dashboards.error} />}
      {dashboards.data && !first && <p className="sm mut">There is no saved dashboard to link to.</p>}
      {first && links.length < LINKS_MAX && (
        <button
          type="button"
          className="btn small"
          onClick={() => onChange([...links, { dashboard: first.name }])}
        >
          <Plus size={14} aria-hidden="true" />
          Add link
        </button>
      )}
    </div>
  );
}

interface FilterSourcesProps extends Pick<LinkFieldsProps, 'namespace' | 'columns' | 'filters'> {
  link: ChartLink;
  onChange: (link: ChartLink) => void;
}

type Source = Omit<NonNullable<ChartLink['filters']>[number], 'filter'>;

const keyOf = ({ field, fromFilter }: Source) =>
  field ? `field ${field}` : fromFilter ? `filter ${fromFilter}` : '';

/** Selects the source of each filter of a link's target. */
function FilterSources({ link, namespace, columns, filters, onChange }: FilterSourcesProps) {
  const slug = slugOf(namespace, link.dashboard);
  const target = useQuery({ queryKey: dashboardKey(slug), queryFn: () => loadDashboard(slug) });
  if (target.error) return <ErrorNote error={target.error} />;
  if (!target.data) return null;
  const known = target.data.resource.spec.filters ?? [];
  const mapped = link.filters ?? [];
  const set = (filter: string, source: Source | undefined) => {
    const next = [
      ...mapped.filter((one) => one.filter !== filter),
      ...(source ? [{ filter, ...source }] : []),
    ];
    onChange({ ...link, filters: next.length > 0 ? next : undefined });
  };
  const select = (filter: FilterSpec) => {
    const sources: [Source, string][] = [
      ...Object.entries(columns).map(([field, label]): [Source, string] => [
        { field },
        `The mark’s ${label}`,
      ]),
      ...filters
        .filter(({ type }) => type === filter.type)
        .map((own): [Source, string] => [{ fromFilter: own.name }, `The filter ${filterTitle(own)}`]),
    ];
    const chosen = keyOf(mapped.find((one) => one.filter === filter.name) ?? {});
    return (
      <label key={filter.name}>
        <span className="sm t2">Set its filter {filterTitle(filter)} to</span>
        <select
          className="field"
          value={chosen}
          onChange={(event) =>
            set(filter.name, sources.find(([one]) => keyOf(one) === event.target.value)?.[0])
          }
        >
          <option value="">The value of the same column</option>
          {chosen && !sources.some(([one]) => keyOf(one) === chosen) && (
            <option value={chosen}>Removed {chosen}</option>
          )}
          {sources.map(([one, label]) => (
            <option key={keyOf(one)} value={keyOf(one)}>
              {label}
            </option>
          ))}
        </select>
      </label>
    );
  };
  return (
    <>
      {known.map(select)}
      {known.length === 0 && <p className="sm mut">That dashboard has no filters, so it opens unfiltered.</p>}
      {mapped
        .filter(({ filter }) => !known.some(({ name }) => name === filter))
        .map(({ filter }) => (
          <button
            key={filter}
            type="button"
            className="btn small danger"
            onClick={() => set(filter, undefined)}
          >
            Remove the filter {filter}, which no longer exists
          </button>
        ))}
    </>
  );
}
