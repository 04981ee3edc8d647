import { useState } from 'react';
import type { DashboardSpec, FilterChoice, FilterSpec } from '../../api/types.ts';
import { typeKind } from '../../ui/format.ts';
import { ChevronDown, X } from '../../ui/icons.ts';
import { removeFilter } from '../dashboard-model/spec.ts';
import { isSet } from '../filters/choice.ts';
import { FilterControl } from '../filters/FilterChip.tsx';
import { choiceText } from '../filters/filterLabels.ts';
import { type FilterField, optionsOfDraft, targetText, useFilterSources } from './filterSources.ts';
import { useCalendar } from './useChartRows.ts';

type FilterType = FilterSpec['type'];

const TYPE_LABELS: Record<FilterType, string> = {
  Values: 'List of values',
  Range: 'Number range',
  DateRange: 'Date range',
};

/** The CRD's limit. */
const TARGETS_MAX = 20;

/** Returns the filter types that a field supports, the most suitable first. */
export function filterTypesOf({ type, key }: FilterField): [FilterType, ...FilterType[]] {
  const kind = typeKind(type);
  if (kind === 'time') return ['DateRange', 'Values'];
  if (kind !== 'number') return ['Values'];
  return key ? ['Values', 'Range'] : ['Range', 'Values'];
}

/** Converts a selection to a default, which has no nulls. */
function defaultOf(choice: FilterChoice | undefined): FilterSpec['default'] {
  const values = (choice?.values ?? []).filter((value) => value !== null);
  const initial = {
    ...(values.length > 0 && { values, ...(choice?.exclude && { exclude: true }) }),
    ...(choice?.min != null && { min: choice.min }),
    ...(choice?.max != null && { max: choice.max }),
  };
  return isSet(initial) ? initial : undefined;
}

/** Includes a chart in a filter's scope, or exempts it. */
function withScope(spec: DashboardSpec, filter: string, chartName: string, applies: boolean): DashboardSpec {
  const charts = spec.charts.map((chart) => {
    const others = (chart.ignoreFilters ?? []).filter((name) => name !== filter);
    return chart.name === chartName
      ? { ...chart, ignoreFilters: applies ? others : [...others, filter] }
      : chart;
  });
  return { ...spec, charts };
}

interface FilterSettingsProps {
  spec: DashboardSpec;
  filter: FilterSpec;
  onChange: (spec: DashboardSpec) => void;
}

/** The settings of one dashboard filter: title, fields, type, default and scope. */
export function FilterSettings({ spec, filter, onChange }: FilterSettingsProps) {
  const change = (part: Partial<FilterSpec>) =>
    onChange({
      ...spec,
      filters: spec.filters?.map((old) => (old.name === filter.name ? { ...old, ...part } : old)),
    });
  const { fields } = useFilterSources(spec);
  const used = filter.targets.map(targetText);
  const own = fields.filter(({ target }) => used.includes(targetText(target)));
  const types = (Object.keys(TYPE_LABELS) as FilterType[]).filter(
    (type) =>
      type === filter.type ||
      (own.length === used.length && own.every((field) => filterTypesOf(field).includes(type))),
  );
  // A second field of the same table would have to match as well, which is rarely intended.
  const addable = fields.filter(
    (field) =>
      field.entry &&
      filterTypesOf(field).includes(filter.type) &&
      !filter.targets.some(
        ({ table, model }) => table === field.target.table && model === field.target.model,
      ),
  );
  const setSingle = (single: boolean) => {
    const fits = !filter.default?.exclude && (filter.default?.values?.length ?? 0) <= 1;
    change({ single: single || undefined, ...(single && !fits && { default: undefined }) });
  };
  return (
    <div className="save-form filter-settings scroll">
      <label>
        <span className="sm t2">Title</span>
        <input
          className="field"
          value={filter.title ?? ''}
          maxLength={200}
          onChange={(event) => change({ title: event.target.value })}
        />
      </label>
      <fieldset>
        <legend className="sm t2">Fields</legend>
        {filter.targets.map((target) => (
          <span key={targetText(target)} className="row">
            <span className="mono ell grow sm">{targetText(target)}</span>
            {used.length > 1 && (
              <button
                type="button"
                className="btn ghost small icon"
                aria-label={`Remove ${targetText(target)}`}
                onClick={() => change({ targets: filter.targets.filter((other) => other !== target) })}
              >
                <X size={14} aria-hidden="true" />
              </button>
            )}
          </span>
        ))}
        {addable.length > 0 && used.length < TARGETS_MAX && (
          <select
            className="field"
            aria-label="Add a field"
            value=""
            onChange={(event) =>
              change({ targets: filter.targets.concat(addable[Number(event.target.value)]?.target ?? []) })
            }
          >
            <option value="">Add a field of another table…</option>
            {addable.map(({ target }, i) => (
              <option key={targetText(target)} value={i}>
                {targetText(target)}
              </option>
            ))}
          </select>
        )}
      </fieldset>
      {types.length > 1 && (
        <label>
          <span className="sm t2">Type</span>
          <select
            className="field"
            value={filter.type}
            onChange={(event) =>
              change({ type: event.target.value as FilterType, default: undefined, single: undefined })
            }
          >
            {types.map((type) => (
              <option key={type} value={type}>
                {TYPE_LABELS[type]}
              </option>
            ))}
          </select>
        </label>
      )}
      <DefaultValue spec={spec} filter={filter} onChange={(initial) => change({ default: initial })} />
      <div>
        <Check
          label="Required"
          checked={filter.required === true}
          onChange={(required) => change({ required: required || undefined })}
        />
        {filter.type === 'Values' && (
          <Check label="Single choice" checked={filter.single === true} onChange={setSingle} />
        )}
      </div>
      <fieldset>
        <legend className="sm t2">Applies to</legend>
        {spec.charts
          .filter((chart) => chart.type !== 'Text')
          .map((chart) => (
            <Check
              key={chart.name}
              label={chart.title || chart.name}
              checked={!chart.ignoreFilters?.includes(filter.name)}
              onChange={(applies) => onChange(withScope(spec, filter.name, chart.name, applies))}
            />
          ))}
      </fieldset>
      <button type="button" className="btn danger" onClick={() => onChange(removeFilter(spec, filter.name))}>
        Remove filter
      </button>
    </div>
  );
}

function Check({
  label,
  checked,
  onChange,
}: {
  label: string;
  checked: boolean;
  onChange: (on: boolean) => void;
}) {
  return (
    <label className="option">
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      <span className="ell">{label}</span>
    </label>
  );
}

interface DefaultValueProps extends Pick<FilterSettingsProps, 'spec' | 'filter'> {
  onChange: (initial: FilterSpec['default']) => void;
}

function DefaultValue({ spec, filter, onChange }: DefaultValueProps) {
  const [open, setOpen] = useState(false);
  const dates = { calendar: useCalendar(spec.calendar) };
  const [refusedNull, setRefusedNull] = useState(false);
  const select = (choice: FilterChoice | undefined) => {
    setRefusedNull(choice?.values?.includes(null) === true);
    onChange(defaultOf(choice));
  };
  return (
    <div className="filter-default">
      <button type="button" className="chip" aria-expanded={open} onClick={() => setOpen(!open)}>
        <span className="chip-name">Default</span>
        <span className="ell grow">{choiceText(filter, filter.default, dates)}</span>
        <ChevronDown size={14} aria-hidden="true" />
      </button>
      {open && (
        <FilterControl
          filter={filter}
          choice={filter.default}
          dates={dates}
          loadOptions={optionsOfDraft(spec, filter)}
          onChange={select}
        />
      )}
      {refusedNull && (
        <p className="sm warn" role="status">
          A default cannot contain null.
        </p>
      )}
    </div>
  );
}
