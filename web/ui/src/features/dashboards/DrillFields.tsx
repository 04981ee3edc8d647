import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { QueryDimension, SourceField } from '../../api/structured.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { typeKind } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import { fieldLabel, type Titles } from '../../ui/labels.ts';
import type { Position } from '../charts/mark.ts';
import type { DrillTarget } from './drillTarget.ts';
import { FloatingPanel } from './MarkMenu.tsx';

/** The number of values that a drill shows before it combines the rest into Other. */
const TOP_VALUES = 20;

const GRAINS: [NonNullable<QueryDimension['grain']>, string][] = [
  ['Year', 'year'],
  ['Month', 'month'],
  ['Day', 'day'],
  ['Weekday', 'weekday'],
  ['HourOfDay', 'hour of day'],
];

/** Returns the ways to group by a field. */
function groupingsOf(
  { name: field, type }: SourceField,
  titles?: Titles,
): { label: string; by: QueryDimension }[] {
  const kind = typeKind(type);
  const label = fieldLabel(field, titles);
  if (kind === 'other') return [];
  if (kind !== 'time') return [{ label, by: { field, top: { count: TOP_VALUES } } }];
  return GRAINS.filter(([grain]) => grain !== 'HourOfDay' || type !== 'DATE').map(([grain, unit]) => ({
    label: `${label} by ${unit}`,
    by: { field, grain, name: `${label} (${unit})` },
  }));
}

interface DrillFieldsProps {
  target: DrillTarget;
  position: Position;
  onChoose: (by: QueryDimension) => void;
  onClose: () => void;
}

/** Lists the fields of a chart's table or model by which a mark can be broken down. */
export function DrillFields({ target, position, onChoose, onClose }: DrillFieldsProps) {
  const [text, setText] = useState('');
  const fields = useQuery({
    queryKey: ['chart-fields', target.key],
    queryFn: target.loadFields,
    gcTime: 0,
  });
  const found = (fields.data?.fields ?? [])
    .filter(({ hidden }) => !hidden)
    .flatMap((field) => groupingsOf(field, fields.data?.titles ?? undefined))
    .filter(({ label, by }) => `${label} ${by.field}`.toLowerCase().includes(text.trim().toLowerCase()));
  return (
    <FloatingPanel label="Drill by" position={position} onClose={onClose}>
      <input
        className="field"
        placeholder="Drill by"
        aria-label="Find a field"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !found[0]) return;
          // Otherwise the key would also press the button that receives the focus.
          event.preventDefault();
          onChoose(found[0].by);
        }}
      />
      {fields.error && <ErrorNote error={fields.error} />}
      {fields.isPending && <Loading lines={3} />}
      {fields.data && found.length === 0 && <p className="note mut">No field matches.</p>}
      {found.length > 0 && (
        <div className="menu scroll" role="menu" aria-label="Fields">
          {found.map(({ label, by }) => (
            <button
              key={`${by.field} ${by.grain}`}
              type="button"
              role="menuitem"
              onClick={() => onChoose(by)}
            >
              <span className="ell">{label}</span>
            </button>
          ))}
        </div>
      )}
    </FloatingPanel>
  );
}
