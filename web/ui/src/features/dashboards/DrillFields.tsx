import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { type QueryDimension, structuredApi } from '../../api/structured.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { typeKind } from '../../ui/format.ts';
import { Loading } from '../../ui/Loading.tsx';
import type { Position } from '../charts/mark.ts';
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
function groupingsOf({
  name: field,
  type,
}: {
  name: string;
  type: string;
}): { label: string; by: QueryDimension }[] {
  const kind = typeKind(type);
  if (kind === 'other') return [];
  if (kind !== 'time') return [{ label: field, by: { field, top: { count: TOP_VALUES } } }];
  return GRAINS.filter(([grain]) => grain !== 'HourOfDay' || type !== 'DATE').map(([grain, label]) => ({
    label: `${field} by ${label}`,
    by: { field, grain, name: `${field} by ${label}` },
  }));
}

interface DrillFieldsProps {
  slug: string;
  chart: string;
  position: Position;
  onChoose: (by: QueryDimension) => void;
  onClose: () => void;
}

/** Lists the fields of a chart's table or model by which a mark can be broken down. */
export function DrillFields({ slug, chart, position, onChoose, onClose }: DrillFieldsProps) {
  const [text, setText] = useState('');
  const fields = useQuery({
    queryKey: ['chart-fields', slug, chart],
    queryFn: () => structuredApi.chartFields(slug, chart),
    gcTime: 0,
  });
  const found = (fields.data?.fields ?? [])
    .flatMap(groupingsOf)
    .filter(({ label }) => label.toLowerCase().includes(text.trim().toLowerCase()));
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
            <button key={label} type="button" role="menuitem" onClick={() => onChoose(by)}>
              <span className="ell">{label}</span>
            </button>
          ))}
        </div>
      )}
    </FloatingPanel>
  );
}
