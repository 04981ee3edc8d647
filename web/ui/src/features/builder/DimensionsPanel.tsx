import type { QueryDimension, StructuredQuery } from '../../api/structured.ts';
import { typeKind } from '../../ui/format.ts';
import { ArrowUp } from '../../ui/icons.ts';
import { inSentence, type Titles } from '../../ui/labels.ts';
import { AddButton, Checkbox, CountInput, Select } from '../structured-query/controls.tsx';
import type { Field } from '../structured-query/fields.ts';
import { patched } from '../structured-query/patch.ts';
import { binWidthFor, dimensionFor, isDescriptive } from './defaults.ts';
import { FieldChooser } from './FieldChooser.tsx';
import type { PanelProps } from './MeasuresPanel.tsx';
import { OutputRow } from './OutputRow.tsx';
import { dimensionName, GRAINS, type Grain, outputLabels, plainMeasures } from './outputs.ts';
import { addDimension, withDimension } from './queryEdits.ts';

const DIMENSIONS_MAX = 20;
const TOP_DEFAULT = 10;
const TOP_MAX = 1000;

interface DimensionsPanelProps extends PanelProps {
  /** Lists only the row fields or only the column fields of a pivot table. */
  axis?: 'Rows' | 'Columns';
  /** Whether the first dimension is ranked in bars, which a bar for Other would dwarf. */
  isRanking?: boolean | undefined;
}

/** Moves a dimension to the columns or the rows of a pivot table. */
function onAxis(query: StructuredQuery, name: string, isColumn: boolean): StructuredQuery {
  const others = (query.totals?.columns ?? []).filter((other) => other !== name);
  return { ...query, totals: { ...query.totals, columns: isColumn ? [...others, name] : others } };
}

function swapped(query: StructuredQuery, a: QueryDimension, b: QueryDimension): StructuredQuery {
  return { ...query, dimensions: query.dimensions?.map((d) => (d === a ? b : d === b ? a : d)) };
}

/** Edits the dimensions of a query, or the columns of an ungrouped one. */
export function DimensionsPanel({
  query,
  source: { fields, titles },
  axis,
  isRanking,
  onChange,
}: DimensionsPanelProps) {
  const { dimensions: all = [], ungrouped } = query;
  const isColumn = (d: QueryDimension) => query.totals?.columns?.includes(dimensionName(d)) ?? false;
  const listed = all.filter((d) => !axis || isColumn(d) === (axis === 'Columns'));
  const noun = axis ? `${axis === 'Rows' ? 'row' : 'column'} field` : ungrouped ? 'column' : 'dimension';
  const create = (field: Field) => (ungrouped ? { field: field.name } : dimensionFor(field));
  const add = () => {
    const free = fields.filter((field) => isDescriptive(field) && !all.some((d) => d.field === field.name));
    const field = free.find(({ type }) => ungrouped || typeKind(type) !== 'number') ?? free[0] ?? fields[0];
    if (!field) return;
    const next = addDimension(query, create(field));
    const name = next.dimensions?.map(dimensionName).at(-1) ?? '';
    onChange(axis ? onAxis(next, name, axis === 'Columns') : next);
  };
  return (
    <fieldset>
      <legend>{axis ?? (ungrouped ? 'Columns' : 'Dimensions')}</legend>
      {listed.map((dimension, i) => {
        const set = (next: QueryDimension | null) =>
          onChange(withDimension(query, all.indexOf(dimension), next));
        const label = `${noun} ${i + 1}`;
        const above = listed[i - 1];
        const options = (
          <>
            {!ungrouped && (
              <TopFields
                label={label}
                dimension={dimension}
                query={query}
                titles={titles}
                withOther={!isRanking || i > 0}
                onChange={set}
              />
            )}
            <div className="control-row">
              <button
                type="button"
                className="btn small"
                disabled={!above}
                onClick={() => above && onChange(swapped(query, dimension, above))}
              >
                <ArrowUp size={14} aria-hidden="true" />
                Move up
              </button>
              {axis && (
                <button
                  type="button"
                  className="btn small"
                  onClick={() => onChange(onAxis(query, dimensionName(dimension), axis === 'Rows'))}
                >
                  Move to {axis === 'Rows' ? 'columns' : 'rows'}
                </button>
              )}
            </div>
          </>
        );
        return (
          <OutputRow
            key={i}
            noun={label}
            summary={topSummary(dimension)}
            options={options}
            onRemove={() => set(null)}
          >
            <FieldChooser
              titles={titles}
              label={label.charAt(0).toUpperCase() + label.slice(1)}
              value={dimension.field}
              fields={fields}
              onChange={(name) => {
                const field = fields.find((other) => other.name === name);
                if (!field) return;
                const next = create(field);
                set(patched(next, { top: next.grain || next.binWidth ? undefined : dimension.top }));
              }}
            />
            {!ungrouped && (
              <Granularity
                dimension={dimension}
                field={fields.find((f) => f.name === dimension.field)}
                onChange={set}
              />
            )}
          </OutputRow>
        );
      })}
      {all.length < DIMENSIONS_MAX && <AddButton onClick={add}>Add a {noun}</AddButton>}
    </fieldset>
  );
}

const topSummary = ({ top }: QueryDimension) =>
  top && `${top.ascending ? 'Bottom' : 'Top'} ${top.count}${top.other === false ? '' : ' and Other'}`;

interface DimensionProps {
  dimension: QueryDimension;
  onChange: (dimension: QueryDimension) => void;
}

interface TopFieldsProps extends DimensionProps {
  label: string;
  query: StructuredQuery;
  titles: Titles | undefined;
  /** Whether a new top N combines the rest as Other. */
  withOther: boolean;
}

function TopFields({ label, dimension, query, titles, withOther, onChange }: TopFieldsProps) {
  const labelOf = outputLabels(query, titles);
  const { top } = dimension;
  const measures = plainMeasures(query);
  const set = (changes: Partial<typeof top>) =>
    top && onChange({ ...dimension, top: patched(top, changes ?? {}) });
  return (
    <>
      <div className="control-row">
        <Select
          label={`Values of ${label}`}
          value={!top ? 'all' : top.ascending ? 'bottom' : 'top'}
          options={{ all: 'All values', top: 'Top', bottom: 'Bottom' }}
          onChange={(choice) => {
            const ranked = patched(top ?? { count: TOP_DEFAULT, ...(!withOther && { other: false }) }, {
              ascending: choice === 'bottom' || undefined,
            });
            onChange(patched(dimension, { top: choice === 'all' ? undefined : ranked }));
          }}
        />
        {top && (
          <CountInput
            label={`Number of values of ${label}`}
            value={top.count}
            max={TOP_MAX}
            onCommit={(count) => count && set({ count })}
          />
        )}
      </div>
      {top && measures.length > 1 && (
        <Select
          label={`Ranking of ${label}`}
          value={top.by ?? measures[0] ?? ''}
          options={Object.fromEntries(measures.map((name) => [name, `By ${inSentence(labelOf(name))}`]))}
          onChange={(by) => set({ by })}
        />
      )}
      {top && (
        <Checkbox checked={top.other !== false} onChange={(on) => set({ other: on ? undefined : false })}>
          Combine the rest as Other
        </Checkbox>
      )}
    </>
  );
}

/** Selects the time grain of a temporal dimension, or the bin width of a numeric one. */
function Granularity({ dimension, field, onChange }: DimensionProps & { field: Field | undefined }) {
  const kind = typeKind(field?.type ?? '');
  if (kind === 'time') {
    return (
      <Select<Grain | ''>
        label={`Time grain of ${dimension.field}`}
        value={dimension.grain ?? ''}
        options={{ ...GRAINS, '': 'Exact value' }}
        onChange={(grain) => onChange(patched(dimension, { grain: grain || undefined }))}
      />
    );
  }
  if (kind !== 'number' || !field) return null;
  const base = dimension.binWidth ?? binWidthFor(field) ?? 10;
  const widths = [0.1, 0.2, 0.5, 1, 2, 5, 10].map((factor) => Number((base * factor).toPrecision(12)));
  return (
    <select
      className="field"
      aria-label={`Bin width of ${dimension.field}`}
      value={dimension.binWidth ?? ''}
      onChange={(event) =>
        onChange(patched(dimension, { binWidth: Number(event.target.value) || undefined }))
      }
    >
      <option value="">Each value</option>
      {widths.map((width) => (
        <option key={width} value={width}>
          Bins of {width}
        </option>
      ))}
    </select>
  );
}
