import type { StructuredQuery } from '../../api/structured.ts';
import { inSentence } from '../../ui/labels.ts';
import { AddButton, CountInput, RemoveButton, Select } from '../structured-query/controls.tsx';
import { patched, replaced } from '../structured-query/patch.ts';
import { LIMIT_MAX } from './ColumnsPanel.tsx';
import { dimensionName, measureName, outputLabels, plainMeasures } from './outputs.ts';
import type { Builder } from './useBuilder.ts';

type Sort = NonNullable<StructuredQuery['sort']>[number];

const keyOf = ({ by, total }: Sort) => JSON.stringify([by, total]);

/** Returns the possible sort keys. With totals, a measure can only rank the values of a dimension. */
function sortKeys(query: StructuredQuery, hasTotals: boolean): Sort[] {
  const dimensions = (query.dimensions ?? []).map(dimensionName);
  const measures = hasTotals ? [] : (query.measures ?? []).map(measureName);
  const ranked = hasTotals || dimensions.length > 1 ? dimensions : [];
  return [
    ...[...measures, ...dimensions].map((by) => ({ by })),
    ...ranked.flatMap((by) => plainMeasures(query).map((total) => ({ by, total }))),
  ];
}

/** Edits the order and the limit of a query's rows. */
export function SortPanel({ builder, query }: { builder: Builder; query: StructuredQuery }) {
  const { sort = [], dimensions = [] } = query;
  const { chart, setQuery } = builder;
  if (dimensions.length === 0) return null;
  const labelOf = outputLabels(query, builder.source.titles);
  const titleOf = ({ by, total }: Sort) =>
    total ? `${labelOf(by)} by total ${inSentence(labelOf(total))}` : labelOf(by);
  const hasTotals = chart.structuredQuery?.totals !== undefined;
  const unused = (except?: Sort) =>
    sortKeys(query, hasTotals).filter(
      (key) => !sort.some((other) => other !== except && other.by === key.by),
    );
  const [next] = unused();
  const set = (i: number, item: Sort | null) => setQuery({ ...query, sort: replaced(sort, i, item) });
  const add = (key: Sort) => {
    const isMeasure = !dimensions.map(dimensionName).includes(key.by);
    setQuery({ ...query, sort: [...sort, patched(key, { descending: isMeasure || undefined })] });
  };
  return (
    <fieldset>
      <legend>Sort and limit</legend>
      {sort.map((item, i) => {
        const keys = [...unused(item), item];
        return (
          <div key={i} className="control-row">
            <Select
              label={`Sort key ${i + 1}`}
              value={keyOf(item)}
              options={Object.fromEntries(keys.map((key) => [keyOf(key), titleOf(key)]))}
              onChange={(value) =>
                set(
                  i,
                  patched(keys.find((key) => keyOf(key) === value) ?? item, { descending: item.descending }),
                )
              }
            />
            <Select
              label={`Direction of sort key ${i + 1}`}
              value={item.descending ? 'down' : 'up'}
              options={{ up: 'Ascending', down: 'Descending' }}
              onChange={(direction) =>
                set(i, patched(item, { descending: direction === 'down' || undefined }))
              }
            />
            <RemoveButton noun={`sort key ${i + 1}`} onClick={() => set(i, null)} />
          </div>
        );
      })}
      {next && <AddButton onClick={() => add(next)}>Add a sort key</AddButton>}
      {!hasTotals && (chart.type !== 'Pie' || (query.limit ?? chart.limit) !== undefined) && (
        <div className="slot">
          <span className="sm t2">Limit</span>
          <CountInput
            label="Limit"
            placeholder="All"
            value={query.limit ?? chart.limit}
            max={LIMIT_MAX}
            // Unlike a SQL LIMIT, the chart's limit lets the chart report how much it omits.
            onCommit={(limit) => setQuery(patched(query, { limit: undefined }), {}, { limit })}
          />
        </div>
      )}
    </fieldset>
  );
}
