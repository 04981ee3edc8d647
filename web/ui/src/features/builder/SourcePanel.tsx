import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Catalog } from '../../api/types.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { tableName } from '../../ui/sql.ts';
import { modelsRequest } from '../models/requests.ts';
import { AddButton, TableOptions } from '../structured-query/controls.tsx';
import { findRelation, relationsOf } from '../structured-query/tables.ts';
import { GroupingToggle } from './QueryPanel.tsx';
import { asSql } from './sqlChart.ts';
import type { Builder } from './useBuilder.ts';

const ModelDialog = lazyComponent(
  () => import('../models/ModelDialog.tsx').then((m) => m.ModelDialog),
  () => null,
);

/** Values of the source list that are not tables. A table's value always contains a dot. */
const CUSTOM_SQL = 'sql';
const MODEL = 'model:';

/** Selects the table or model of a chart, and opens the model editor. */
export function SourcePanel({ builder, catalog }: { builder: Builder; catalog: Catalog | undefined }) {
  const { query, context, compiled } = builder;
  const [isModeling, setModeling] = useState(false);
  const models = useQuery(modelsRequest).data ?? [];
  const relations = relationsOf(catalog);
  const table =
    query?.table && (findRelation(relations, query.table, context.namespace)?.path ?? query.table);
  const value = builder.isSql ? CUSTOM_SQL : query?.model ? MODEL + query.model : (table ?? '');
  const isListed =
    relations.some(({ path }) => path === table) || models.some(({ slug }) => slug === query?.model);
  const choose = (choice: string) => {
    const [first] = relations;
    const starter = `SELECT *\nFROM ${tableName(first?.namespace ?? 'default', first?.name ?? 'table')}\nLIMIT 1000`;
    if (choice === CUSTOM_SQL) builder.switchToSql(asSql(builder.chart, compiled.data) ?? { sql: starter });
    else
      builder.chooseSource(
        choice.startsWith(MODEL) ? { model: choice.slice(MODEL.length) } : { table: choice },
      );
  };
  return (
    <fieldset>
      <legend>Source</legend>
      <select
        className="field"
        aria-label="Source"
        value={value}
        onChange={(event) => choose(event.target.value)}
      >
        <option value="" disabled>
          Choose a table or model
        </option>
        {query && !isListed && <option value={value}>{query.model ?? table}</option>}
        {models.length > 0 && (
          <optgroup label="Models">
            {models.map(({ slug, title }) => (
              <option key={slug} value={MODEL + slug}>
                {title}
              </option>
            ))}
          </optgroup>
        )}
        <TableOptions relations={relations} />
        <option value={CUSTOM_SQL}>Custom SQL</option>
      </select>
      {builder.sourceError && <ErrorNote error={builder.sourceError} />}
      {query && (
        <AddButton onClick={() => setModeling(true)}>Add a ratio, calculated column or join</AddButton>
      )}
      {query && <GroupingToggle builder={builder} query={query} />}
      {isModeling && (
        <ModelDialog
          slug={query?.model}
          table={table}
          onSaved={(slug, addedMeasure) => {
            setModeling(false);
            builder.adoptModel(slug, addedMeasure);
          }}
          onClose={() => setModeling(false)}
        />
      )}
    </fieldset>
  );
}
