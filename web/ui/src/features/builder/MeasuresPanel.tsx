import type { QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import { AddButton, CountInput, FieldSelect, Select } from '../structured-query/controls.tsx';
import { AGGREGATES, type Aggregate, fieldFor, fieldsFor } from '../structured-query/fields.ts';
import { patched } from '../structured-query/patch.ts';
import { OutputRow } from './OutputRow.tsx';
import { CALCULATIONS, type Calculation, dimensionName, isPeriod } from './outputs.ts';
import { addMeasure, withMeasure } from './queryEdits.ts';
import type { SourceFields } from './source.ts';

const MEASURES_MAX = 20;
const PERIODS_MAX = 366;
const COMPARISONS: (Calculation | undefined)[] = ['PreviousPeriod', 'Change', 'PercentChange'];
/** Distinguishes a model's measure from an aggregate in the same list. */
const NAMED = 'measure:';

export interface PanelProps {
  query: StructuredQuery;
  source: SourceFields;
  onChange: (query: StructuredQuery) => void;
}

/** Returns a measure that the query does not have yet, if there is one. */
function nextMeasure({ measures = [] }: StructuredQuery, source: SourceFields): QueryMeasure {
  const named = source.measures.find(({ name }) => !measures.some((m) => m.measure === name));
  const field = fieldsFor('Sum', source.fields).find(({ name }) => !measures.some((m) => m.field === name));
  return named
    ? { measure: named.name }
    : field
      ? { aggregate: 'Sum', field: field.name }
      : { aggregate: 'Count' };
}

/** Edits the measures of a query. */
export function MeasuresPanel({ query, source, onChange }: PanelProps) {
  const { measures = [] } = query;
  const [first] = measures;
  const hasRoom = measures.length < MEASURES_MAX;
  const canCompare =
    hasRoom && query.dimensions?.some(isPeriod) && !measures.some((m) => COMPARISONS.includes(m.calculation));
  return (
    <fieldset>
      <legend>Measures</legend>
      {measures.map((measure, i) => {
        const set = (next: QueryMeasure | null) => onChange(withMeasure(query, i, next));
        return (
          <OutputRow
            key={i}
            noun={`measure ${i + 1}`}
            summary={measure.calculation && CALCULATIONS[measure.calculation]}
            options={<CalculationFields number={i + 1} measure={measure} query={query} onChange={set} />}
            onRemove={measures.length > 1 ? () => set(null) : undefined}
          >
            <MeasureFields number={i + 1} measure={measure} source={source} onChange={set} />
          </OutputRow>
        );
      })}
      {hasRoom && (
        <AddButton onClick={() => onChange(addMeasure(query, nextMeasure(query, source)))}>
          Add a measure
        </AddButton>
      )}
      {canCompare && first && !first.calculation && (
        <AddButton onClick={() => onChange(addMeasure(query, { ...first, calculation: 'PreviousPeriod' }))}>
          Compare with the previous period
        </AddButton>
      )}
    </fieldset>
  );
}

interface MeasureProps {
  number: number;
  measure: QueryMeasure;
  onChange: (measure: QueryMeasure) => void;
}

function MeasureFields({ number, measure, source, onChange }: MeasureProps & { source: SourceFields }) {
  const { aggregate } = measure;
  const choose = (value: string) => {
    const next = value.startsWith(NAMED) ? undefined : (value as Aggregate);
    const field = next && fieldFor(next, measure.field, source.fields);
    onChange(
      patched(measure, { aggregate: next, field, measure: next ? undefined : value.slice(NAMED.length) }),
    );
  };
  const isMissing = measure.measure && !source.measures.some(({ name }) => name === measure.measure);
  const named = [...source.measures, ...(isMissing ? [{ name: measure.measure, title: null }] : [])];
  const aggregates = (Object.keys(AGGREGATES) as Aggregate[]).filter(
    (name) => name === aggregate || fieldsFor(name, source.fields).length > 0,
  );
  return (
    <>
      <select
        className="field"
        aria-label={`Measure ${number}`}
        value={aggregate ?? NAMED + measure.measure}
        onChange={(event) => choose(event.target.value)}
      >
        {named.length > 0 && (
          <optgroup label="Measures of the model">
            {named.map(({ name, title }) => (
              <option key={name} value={NAMED + name}>
                {title || name}
              </option>
            ))}
          </optgroup>
        )}
        <optgroup label="Aggregates">
          {aggregates.map((name) => (
            <option key={name} value={name}>
              {AGGREGATES[name]}
            </option>
          ))}
        </optgroup>
      </select>
      {aggregate && (
        <FieldSelect
          label={`Column of measure ${number}`}
          value={measure.field ?? ''}
          fields={fieldsFor(aggregate, source.fields)}
          none={aggregate === 'Count' ? 'All rows' : undefined}
          onChange={(field) => onChange(patched(measure, { field: field || undefined }))}
        />
      )}
    </>
  );
}

function CalculationFields({ number, measure, query, onChange }: MeasureProps & { query: StructuredQuery }) {
  const { dimensions = [] } = query;
  const { calculation } = measure;
  const hasPeriod = dimensions.some(isPeriod);
  const offered = Object.entries(CALCULATIONS).filter(
    ([name]) => name === calculation || hasPeriod || !COMPARISONS.includes(name as Calculation),
  );
  return (
    <>
      <div className="slot">
        <span className="sm t2">Show as</span>
        <Select<Calculation | ''>
          label={`Calculation of measure ${number}`}
          value={calculation ?? ''}
          options={{ '': 'Value', ...Object.fromEntries(offered) }}
          onChange={(next) =>
            onChange(
              patched(measure, { calculation: next || undefined, within: undefined, periods: undefined }),
            )
          }
        />
      </div>
      {calculation === 'Share' && dimensions.length > 1 && (
        <div className="slot">
          <span className="sm t2">Share of</span>
          <Select
            label={`Total of measure ${number}`}
            value={measure.within?.join(', ') ?? ''}
            options={{
              '': 'All rows',
              ...Object.fromEntries(dimensions.map(dimensionName).map((n) => [n, `Each ${n}`])),
            }}
            onChange={(name) => onChange(patched(measure, { within: name ? [name] : undefined }))}
          />
        </div>
      )}
      {COMPARISONS.includes(calculation) && (
        <div className="slot">
          <span className="sm t2">Periods back</span>
          <CountInput
            label={`Periods back of measure ${number}`}
            value={measure.periods}
            placeholder="1"
            max={PERIODS_MAX}
            onCommit={(periods) => onChange(patched(measure, { periods }))}
          />
        </div>
      )}
      {!hasPeriod && <p className="sm mut">To compare periods, add a date as a dimension.</p>}
    </>
  );
}
