import { X } from '../../ui/icons.ts';
import { filterTitle, isSet } from '../filters/choice.ts';
import { FilterChip } from '../filters/FilterChip.tsx';
import { describeChoices } from '../filters/filterLabels.ts';
import { choiceOfText, choiceToText } from '../filters/filterText.ts';
import { optionsOfDashboard } from '../filters/options.ts';
import { ParameterInput } from '../parameters/ParameterInput.tsx';
import type { Source } from './source.ts';

type Values = Record<string, string>;

/** Describes the filter or parameter values that a report sets. */
export const describeValues = (source: Source | undefined, values: Values): string[] =>
  Object.entries(values).map(([name, text]) => {
    const filter = source?.filters.find((each) => each.name === name);
    if (!filter) return `${name}: ${text || 'no value'}`;
    const choice = choiceOfText(filter, text);
    return isSet(choice)
      ? describeChoices([filter], { [name]: choice }, source)
      : `${filterTitle(filter)}: any`;
  });

interface FilterFieldsProps {
  source: Source;
  values: Values;
  onChange: (values: Values) => void;
}

/** Edits the values of a dashboard's filters or a notebook's parameters. Unchanged ones use their defaults. */
export function FilterFields({ source, values, onChange }: FilterFieldsProps) {
  const { filters, notebook } = source;
  const parameters = notebook?.parameters ?? [];
  const known = [...filters, ...parameters].map(({ name }) => name);
  const unknown = Object.keys(values).filter((name) => !known.includes(name));
  const set = (name: string, text: string | undefined) => {
    const { [name]: _, ...others } = values;
    onChange(text === undefined ? others : { ...values, [name]: text });
  };
  if (known.length + unknown.length === 0) return null;
  return (
    <fieldset
      className="field-row report-filters"
      aria-label={notebook ? 'Parameters' : 'Filters'}
      // Enter in a filter's input selects a value and must not submit the form.
      onKeyDown={(event) =>
        event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault()
      }
    >
      {filters.map((filter) => {
        const text = Object.hasOwn(values, filter.name) ? values[filter.name] : undefined;
        return (
          <FilterChip
            key={filter.name}
            filter={filter}
            choice={text === undefined ? filter.default : choiceOfText(filter, text)}
            dates={source}
            loadOptions={optionsOfDashboard(source.slug, filter)}
            onChange={(choice) =>
              set(
                filter.name,
                isSet(choice) || isSet(filter.default) ? choiceToText(filter, choice) : undefined,
              )
            }
          />
        );
      })}
      {notebook &&
        parameters.map((parameter) => (
          <ParameterInput
            key={parameter.name}
            label={<span className="mono sm">${parameter.name}</span>}
            parameter={
              Object.hasOwn(values, parameter.name)
                ? { ...parameter, default: values[parameter.name] }
                : parameter
            }
            scope={notebook}
            onChange={(value) => set(parameter.name, value === (parameter.default ?? '') ? undefined : value)}
          />
        ))}
      {unknown.map((name) => (
        <button key={name} type="button" className="btn danger" onClick={() => set(name, undefined)}>
          Remove {name}, which no longer exists
          <X size={12} aria-hidden="true" />
        </button>
      ))}
    </fieldset>
  );
}
