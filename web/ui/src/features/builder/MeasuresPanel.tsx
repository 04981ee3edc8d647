import type { QueryMeasure, StructuredQuery } from '../../api/structured.ts';
import { typeKind } from '../../ui/format.ts';
import { fieldLabel, inSentence } from '../../ui/labels.ts';
import { AddButton, CountInput, Select } from '../structured-query/controls.tsx';
import {
  AGGREGATES,
  type Aggregate,
  fieldFor,
  fieldsFor,
  type NamedMeasure,
} from '../structured-query/fields.ts';
import { patched } from '../structured-query/patch.ts';
import { FieldChooser } from './FieldChooser.tsx';
import { OutputRow } from './OutputRow.tsx';
import {
  CALCULATIONS,
  type Calculation,
  dimensionName,
  type Grain,
  isPeriod,
  outputLabels,
  WINDOW_DEFAULT,
} from './outputs.ts';
import { addMeasure, withMeasure } from './queryEdits.ts';
import type { SourceFields } from './source.ts';

const MEASURES_MAX = 20;
const PERIODS_MAX = 366;
const COMPARISONS: (Calculation | undefined)[] = ['PreviousPeriod', 'Change', 'PercentChange'];
const WINDOWS: Partial<Record<Grain, number>> = { Hour: 24, Day: 7, Week: 4, Quarter: 4 };
/** Distinguishes a model's measure from an aggregate in the same list. */
const NAMED = 'measure:';

export interface PanelProps {
  query: StructuredQuery;
  source: SourceFields;
  onChange: (query: StructuredQuery) => void;
}

/** Returns a measure that the query does not have yet, if there is one. */
function nextMeasure({ measures = [] }: StructuredQuery, source: SourceFields): QueryMeasure {
  const named = source.measures.find(
    ({ name, hidden }) => !hidden && !measures.some((m) => m.measure === name),
  );
  const field = fieldsFor('Sum', source.fields).find(
    ({ name, hidden }) => !hidden && !measures.some((m) => m.field === name),
  );
  return named
    ? { measure: named.name }
    : field
      ? { aggregate: 'Sum', field: field.name }
      : { aggregate: 'Count' };
}

/** Returns a measure with another calculation. A moving average starts with a window that suits the grain. */
function withCalculation(
  measure: QueryMeasure,
  calculation: Calculation | undefined,
  query: StructuredQuery,
) {
  const grain = query.dimensions?.find(isPeriod)?.grain;
  const periods = calculation === 'MovingAverage' && grain ? WINDOWS[grain] : undefined;
  return patched(measure, { calculation, within: undefined, periods });
}

function summaryOf({ calculation, periods }: QueryMeasure, unit: string | undefined) {
  if (calculation === 'MovingAverage')
    return `Moving average over ${periods ?? WINDOW_DEFAULT} ${unit ?? 'period'}s`;
  return calculation && calculationTitle(calculation, unit);
}

/** Names a calculation. Without a dimension by period, a comparison is with the previous date range. */
const calculationTitle = (calculation: Calculation, unit: string | undefined) =>
  unit ? CALCULATIONS[calculation] : CALCULATIONS[calculation].replace('period', 'date range');

const unitOf = ({ dimensions }: StructuredQuery) => dimensions?.find(isPeriod)?.grain?.toLowerCase();

/** Edits the measures of a query. */
export function MeasuresPanel({ query, source, onChange }: PanelProps) {
  const { measures = [] } = query;
  const [first] = measures;
  const hasRoom = measures.length < MEASURES_MAX;
  const unit = unitOf(query);
  const canDerive = hasRoom && first && !first.calculation;
  const hasDates = source.fields.some(({ type }) => typeKind(type) === 'time');
  const derive = (calculation: Calculation) =>
    first && onChange(addMeasure(query, withCalculation(first, calculation, query)));
  return (
    <fieldset>
      <legend>Measures</legend>
      {measures.map((measure, i) => {
        const set = (next: QueryMeasure | null) => onChange(withMeasure(query, i, next));
        return (
          <OutputRow
            key={i}
            noun={`measure ${i + 1}`}
            summary={summaryOf(measure, unit)}
            options={
              <CalculationFields
                number={i + 1}
                measure={measure}
                query={query}
                source={source}
                onChange={set}
              />
            }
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
      {canDerive && (unit || hasDates) && !measures.some((m) => COMPARISONS.includes(m.calculation)) && (
        <AddButton onClick={() => derive('PreviousPeriod')}>
          Compare with the previous {unit ? 'period' : 'date range'}
        </AddButton>
      )}
      {canDerive && unit && !measures.some((m) => m.calculation === 'MovingAverage') && (
        <AddButton onClick={() => derive('MovingAverage')}>Add a moving average</AddButton>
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
  const named: NamedMeasure[] = [
    ...source.measures.filter(({ name, hidden }) => !hidden || name === measure.measure),
    ...(isMissing ? [{ name: measure.measure ?? '' }] : []),
  ];
  const aggregates = (Object.keys(AGGREGATES) as Aggregate[]).filter(
    (name) => name === aggregate || fieldsFor(name, source.fields).length > 0,
  );
  return (
    <>
      <select
        className="field"
        aria-label={`Measure ${number}`}
        title={named.find(({ name }) => name === measure.measure)?.description ?? undefined}
        value={aggregate ?? NAMED + measure.measure}
        onChange={(event) => choose(event.target.value)}
      >
        {named.length > 0 && (
          <optgroup label="Measures of the model">
            {named.map(({ name, description }) => (
              <option key={name} value={NAMED + name} title={description ?? undefined}>
                {fieldLabel(name, source.titles)}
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
        <FieldChooser
          titles={source.titles}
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

function CalculationFields({
  number,
  measure,
  query,
  source,
  onChange,
}: MeasureProps & Omit<PanelProps, 'onChange'>) {
  const { dimensions = [] } = query;
  const { calculation } = measure;
  const unit = unitOf(query);
  const labelOf = outputLabels(query, source.titles);
  const offered = (Object.keys(CALCULATIONS) as Calculation[])
    .filter((name) => name === calculation || unit || name !== 'MovingAverage')
    .map((name) => [name, calculationTitle(name, unit)]);
  return (
    <>
      <div className="slot">
        <span className="sm t2">Show as</span>
        <Select<Calculation | ''>
          label={`Calculation of measure ${number}`}
          value={calculation ?? ''}
          options={{ '': 'Value', ...Object.fromEntries(offered) }}
          onChange={(next) => onChange(withCalculation(measure, next || undefined, query))}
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
              ...Object.fromEntries(
                dimensions.map(dimensionName).map((n) => [n, `Each ${inSentence(labelOf(n))}`]),
              ),
            }}
            onChange={(name) => onChange(patched(measure, { within: name ? [name] : undefined }))}
          />
        </div>
      )}
      {COMPARISONS.includes(calculation) && (
        <div className="slot">
          <span className="sm t2">{unit ? 'Periods' : 'Ranges'} back</span>
          <CountInput
            label={`${unit ? 'Periods' : 'Ranges'} back of measure ${number}`}
            value={measure.periods}
            placeholder="1"
            max={PERIODS_MAX}
            onCommit={(periods) => onChange(patched(measure, { periods }))}
          />
        </div>
      )}
      {calculation === 'MovingAverage' && (
        <div className="slot">
          <span className="sm t2">Window</span>
          <CountInput
            label={`Window of measure ${number}`}
            value={measure.periods}
            placeholder={String(WINDOW_DEFAULT)}
            max={PERIODS_MAX}
            onCommit={(periods) => onChange(patched(measure, { periods }))}
          />
          <span className="sm mut">{unit ?? 'period'}s</span>
        </div>
      )}
      {!unit && COMPARISONS.includes(calculation) && (
        <p className="sm mut">
          A date filter of the chart or of its dashboard sets the range. To compare periods, add a date as a
          dimension.
        </p>
      )}
    </>
  );
}
