import { ChevronDown } from '../../ui/icons.ts';
import { asPeriod, type Period } from '../../ui/periods.ts';

interface GrainChipProps {
  grains: Period[];
  /** Null for the grain of each chart. */
  grain: Period | null;
  onChange: (grain: Period | null) => void;
}

/** Selects the period by which all charts group their dates. */
export function GrainChip({ grains, grain, onChange }: GrainChipProps) {
  return (
    <span className={`chip grain-chip ${grain ? 'on' : ''}`}>
      <span className="chip-name" aria-hidden="true">
        Group by
      </span>
      <span aria-hidden="true">{grain ?? 'Default'}</span>
      <ChevronDown size={14} aria-hidden="true" />
      <select
        aria-label="Group dates by"
        value={grain ?? ''}
        onChange={(event) => onChange(asPeriod(event.target.value) ?? null)}
      >
        <option value="">Default of each chart</option>
        {[...new Set([...grains, ...(grain ? [grain] : [])])].map((period) => (
          <option key={period}>{period}</option>
        ))}
      </select>
    </span>
  );
}
