import { useLayoutEffect, useRef } from 'react';
import type { QueryFilter } from '../../api/structured.ts';
import { compareNumerals } from '../../ui/decimals.ts';
import { dataTime, toTime } from '../../ui/format.ts';
import { PERIOD_UNITS, type Period, periodOf, rangeOf } from '../../ui/relativePeriods.ts';
import { Checkbox, CountInput, DeferredInput, Select } from './controls.tsx';
import type { Field } from './fields.ts';
import { type Condition, conditionOf, conditionsFor, withCondition } from './filters.ts';
import { patched } from './patch.ts';
import { ValuePicker, type ValueSource } from './ValuePicker.tsx';

const PERIODS_MAX = 999;
const DAY = /^\d{4}-\d{2}-\d{2}$/;

interface FilterEditorProps {
  filter: QueryFilter;
  field: Field | undefined;
  source: ValueSource | null;
  onChange: (filter: QueryFilter) => void;
}

/** Edits the condition and the values of one filter. */
export function FilterEditor(props: FilterEditorProps) {
  const { filter, field, onChange } = props;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    (box.current?.querySelector('input') ?? box.current?.querySelector('select'))?.focus();
  }, []);
  return (
    <div className="inset" ref={box}>
      <Select<Condition>
        label="Condition"
        value={conditionOf(filter)}
        options={conditionsFor(filter, field)}
        onChange={(condition) => onChange(withCondition(filter, condition))}
      />
      <Operands key={conditionOf(filter)} {...props} />
    </div>
  );
}

function Operands({ filter, field, source, onChange }: FilterEditorProps) {
  const { operator, values = [] } = filter;
  if (operator === 'IsNull' || operator === 'IsNotNull') return null;
  if (operator === 'In' || operator === 'NotIn') {
    return (
      <ValuePicker
        title={filter.field ?? ''}
        source={filter.grain || filter.binWidth ? null : source}
        chosen={[...values, ...(filter.withNull ? [null] : [])]}
        onChange={(chosen) =>
          onChange(
            patched(filter, {
              values: chosen.filter((value) => value !== null),
              withNull: chosen.includes(null) || undefined,
            }),
          )
        }
      />
    );
  }
  const period = operator === 'DateRange' && periodOf(filter);
  if (period)
    return <PeriodFields period={period} onChange={(next) => onChange({ ...filter, ...rangeOf(next) })} />;
  if (operator === 'Range' || operator === 'DateRange')
    return <RangeFields filter={filter} field={field} onChange={onChange} />;
  return (
    <DeferredInput
      label="Value"
      value={values[0] ?? ''}
      onCommit={(text) => onChange({ ...filter, values: text === '' ? [] : [text] })}
    />
  );
}

function RangeFields({ filter, field, onChange }: Omit<FilterEditorProps, 'source'>) {
  const isDate = filter.operator === 'DateRange';
  const { min, max } = filter;
  const isReversed =
    min !== undefined &&
    max !== undefined &&
    (isDate ? DAY.test(min) && DAY.test(max) && min > max : compareNumerals(min, max) > 0);
  const bound = (part: 'min' | 'max', label: string) => {
    const value = filter[part] ?? '';
    // A date input cannot show the relative dates and timestamps that YAML allows.
    const type = !isDate ? 'number' : value === '' || DAY.test(value) ? 'date' : 'text';
    return (
      <div className="control-row">
        <span className="sm t2 control-label">{label}</span>
        <DeferredInput
          label={label}
          type={type}
          step="any"
          value={value}
          onCommit={(text) => onChange(patched(filter, { [part]: text || undefined }))}
        />
      </div>
    );
  };
  const short = (text: string) => {
    const time = isDate ? toTime(text) : null;
    return time === null ? text : dataTime(time, 'day');
  };
  return (
    <>
      {bound('min', 'From')}
      {bound('max', 'To')}
      {isReversed && (
        <p className="sm warn" role="status">
          The lower bound is above the upper bound, so no rows can match.
        </p>
      )}
      {field?.min && field.max && (
        <p className="sm mut">
          The column has values from {short(field.min)} to {short(field.max)}.
        </p>
      )}
    </>
  );
}

function PeriodFields({ period, onChange }: { period: Period; onChange: (period: Period) => void }) {
  return (
    <>
      <div className="control-row">
        <CountInput
          label="Number of periods"
          value={period.count}
          max={PERIODS_MAX}
          onCommit={(count) => count && onChange({ ...period, count })}
        />
        <Select
          label="Period"
          value={period.unit}
          options={Object.fromEntries(PERIOD_UNITS.map((unit) => [unit, `${unit}s`]))}
          onChange={(unit) => onChange({ ...period, unit })}
        />
      </div>
      <Checkbox checked={period.current} onChange={(current) => onChange({ ...period, current })}>
        Include {period.unit === 'day' ? 'today' : `this ${period.unit}`}
      </Checkbox>
    </>
  );
}
