import { useId } from 'react';
import type { ChartSpec, FilterSpec, NumberFormatSpec, ResultColumn } from '../../api/types.ts';

const FORMATS: Record<NonNullable<NumberFormatSpec['kind']>, string> = {
  Number: 'Number',
  Percent: 'Percent (1 = 100%)',
  Duration: 'Duration',
  Money: 'Currency',
  Bytes: 'Bytes',
  Date: 'Date',
  Identifier: 'ID or year',
};
const HAS_THRESHOLD = ['Bar', 'Histogram'];

interface OptionsPanelProps {
  chart: ChartSpec;
  columns: ResultColumn[];
  filters: FilterSpec[];
  onChange: (part: Partial<ChartSpec>) => void;
}

/** Edits the subtitle, number format, threshold and cross-filter of a chart. */
export function OptionsPanel({ chart, columns, filters, onChange }: OptionsPanelProps) {
  const format = chart.format ?? {};
  const currencies = useId();
  const setFormat = (part: NumberFormatSpec) => {
    const next = { ...format, ...part };
    const defined = Object.fromEntries(Object.entries(next).filter(([, v]) => v !== undefined && v !== ''));
    onChange({ format: defined });
  };
  const { crossFilter } = chart;
  const money = format.kind === 'Money';
  return (
    <fieldset>
      <legend>Appearance</legend>
      <label className="slot">
        <span className="sm t2">Subtitle</span>
        <input
          className="field grow"
          value={chart.subtitle ?? ''}
          maxLength={200}
          onChange={(event) => onChange({ subtitle: event.target.value })}
        />
      </label>
      <label className="slot">
        <span className="sm t2">Format</span>
        <select
          className="field grow"
          value={format.kind ?? 'Number'}
          onChange={(event) => {
            const kind = event.target.value as NonNullable<NumberFormatSpec['kind']>;
            // `unit` holds either a unit or a currency code, so reset it when switching between the two.
            setFormat(kind === 'Money' || money ? { kind, unit: '' } : { kind });
          }}
        >
          {Object.entries(FORMATS).map(([kind, title]) => (
            <option key={kind} value={kind}>
              {title}
            </option>
          ))}
        </select>
      </label>
      <div className="slot">
        <label className="row sm t2 grow">
          {money ? 'Currency' : 'Unit'}
          <input
            className="field grow"
            value={format.unit ?? ''}
            maxLength={20}
            {...(money && { list: currencies, placeholder: 'USD, EUR, …' })}
            onChange={(event) => setFormat({ unit: event.target.value })}
          />
        </label>
        {money && <Currencies id={currencies} />}
        <label className="row sm t2">
          Decimals
          <input
            className="field digits"
            type="number"
            min={0}
            max={10}
            value={format.decimals ?? ''}
            onChange={(event) => {
              const { decimals: _, ...rest } = format;
              const digits =
                event.target.value === '' ? null : Math.min(10, Math.max(0, Number(event.target.value)));
              onChange({ format: digits === null ? rest : { ...rest, decimals: digits } });
            }}
          />
        </label>
      </div>
      <label className="slot check">
        <input
          type="checkbox"
          checked={format.compact ?? false}
          onChange={(event) => setFormat({ compact: event.target.checked })}
        />
        Compact: 2.54M for 2,540,000
      </label>
      {HAS_THRESHOLD.includes(chart.type) && (
        <label className="slot">
          <span className="sm t2">Threshold</span>
          <input
            className="field grow"
            type="number"
            value={chart.threshold ?? ''}
            placeholder="none"
            onChange={(event) => {
              const { value } = event.target;
              onChange({ threshold: value === '' ? undefined : Number(value) } as Partial<ChartSpec>);
            }}
          />
        </label>
      )}
      {filters.length > 0 && chart.type !== 'BigNumber' && (
        <label className="slot">
          <span className="sm t2">Cross-filter</span>
          <select
            className="field grow"
            value={crossFilter ? `${crossFilter.filter}\n${crossFilter.field}` : ''}
            onChange={(event) => {
              const [filter, field] = event.target.value.split('\n');
              onChange({
                crossFilter: filter && field ? { filter, field } : undefined,
              } as Partial<ChartSpec>);
            }}
          >
            <option value="">none</option>
            {filters.flatMap((filter) =>
              columns
                .filter((column) => fitsFilter(filter, column) || isSet(crossFilter, filter, column))
                .map((column) => (
                  <option key={`${filter.name} ${column.name}`} value={`${filter.name}\n${column.name}`}>
                    {`${filter.title ?? filter.name} by ${column.name}`}
                  </option>
                )),
            )}
          </select>
        </label>
      )}
    </fieldset>
  );
}

function Currencies({ id }: { id: string }) {
  const names = new Intl.DisplayNames('en', { type: 'currency' });
  return (
    <datalist id={id}>
      {Intl.supportedValuesOf('currency').map((code) => (
        <option key={code} value={code} label={names.of(code)} />
      ))}
    </datalist>
  );
}

const isSet = (cross: ChartSpec['crossFilter'], filter: FilterSpec, column: ResultColumn) =>
  cross?.filter === filter.name && cross.field === column.name;

/**
 * Whether a result column can set a filter: it has the name of a column that the filter restricts, or it is a
 * date or timestamp and the filter is a date range.
 */
function fitsFilter(filter: FilterSpec, column: ResultColumn): boolean {
  if (filter.type === 'DateRange') return /^(DATE|TIMESTAMP)/i.test(column.type);
  return filter.targets.some((target) => target.column.toLowerCase() === column.name.toLowerCase());
}
