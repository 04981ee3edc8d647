import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { ChevronDown, X } from '../../ui/icons.ts';
import { Loading } from '../../ui/Loading.tsx';
import { lazyComponent } from '../../ui/lazyComponent.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { filterTitle, isSet } from './choice.ts';
import { choiceText } from './filterLabels.ts';
import type { OptionsSource } from './options.ts';
import type { DateContext } from './relativeDates.ts';
import { ValuesFilter } from './ValuesFilter.tsx';

const RangeFilter = lazyComponent(
  () => import('./RangeFilter.tsx').then((m) => m.RangeFilter),
  () => <Loading lines={2} />,
);

export interface FilterControlProps {
  filter: FilterSpec;
  choice: FilterChoice | undefined;
  loadOptions: OptionsSource;
  /** Resolves relative dates; by default, in UTC. */
  dates?: DateContext | undefined;
  onChange: (choice: FilterChoice | undefined) => void;
}

/** The control that selects a filter's value. */
export const FilterControl = (props: FilterControlProps) =>
  props.filter.type === 'Values' ? <ValuesFilter {...props} /> : <RangeFilter {...props} />;

/** A filter with its current value. A click opens its control. */
export function FilterChip(props: FilterControlProps) {
  const { filter, choice, onChange } = props;
  const on = isSet(choice);
  const title = filterTitle(filter);
  const missing = filter.required === true && !on;
  const clearable = on && !filter.required;
  return (
    <span className={`chip-group ${on ? 'on' : ''} ${clearable ? 'clearable' : ''}`}>
      <Popover
        title={`Filter ${title}`}
        width={filter.type === 'Values' ? 280 : 320}
        buttonClass={`chip ${on ? 'on' : ''} ${missing ? 'missing' : ''}`}
        button={
          <>
            <span className="chip-name">{title}</span>
            <span className="ell">{missing ? 'Required' : choiceText(filter, choice, props.dates)}</span>
            {!clearable && <ChevronDown size={14} aria-hidden="true" />}
          </>
        }
      >
        {() => <FilterControl {...props} />}
      </Popover>
      {clearable && <ClearButton label={`Clear ${title}`} onClick={() => onChange(undefined)} />}
    </span>
  );
}

export const ClearButton = ({ label, onClick }: { label: string; onClick: () => void }) => (
  <button type="button" className="chip-clear" aria-label={label} title="Clear" onClick={onClick}>
    <X size={14} aria-hidden="true" />
  </button>
);
