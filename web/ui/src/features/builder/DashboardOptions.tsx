import type { DashboardSpec } from '../../api/types.ts';
import { LinkFields } from '../dashboards/LinkFields.tsx';
import { metadataOf } from '../resources/names.ts';
import { isDrawn } from './kinds.ts';
import { OptionSection } from './options/fields.tsx';
import { dimensionName, outputLabels } from './outputs.ts';
import type { Builder } from './useBuilder.ts';

interface DashboardOptionsProps {
  builder: Builder;
  /** Empty for a new dashboard. */
  slug: string;
  spec: DashboardSpec;
}

/** The settings that a chart has only on a dashboard. */
export function DashboardOptions({ builder, slug, spec }: DashboardOptionsProps) {
  const { chart, query, change } = builder;
  const filters = spec.filters ?? [];
  const labelOf = outputLabels(query ?? {}, builder.source.titles);
  const columns = query?.dimensions?.length
    ? query.dimensions.map(dimensionName)
    : query && !query.ungrouped
      ? []
      : (builder.rows.data?.columns ?? []).filter(isDrawn).map(({ name }) => name);
  return (
    <fieldset>
      <legend className="sr">On the dashboard</legend>
      <OptionSection title="Links to dashboards">
        <LinkFields
          links={chart.links}
          namespace={metadataOf(slug).namespace ?? 'default'}
          columns={Object.fromEntries(columns.map((name) => [name, labelOf(name)]))}
          filters={filters}
          onChange={(links) => change({ links })}
        />
      </OptionSection>
    </fieldset>
  );
}
