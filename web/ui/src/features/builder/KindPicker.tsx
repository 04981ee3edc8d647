import {
  CalendarDays,
  ChartArea,
  ChartBar,
  ChartCandlestick,
  ChartColumn,
  ChartColumnStacked,
  ChartLine,
  ChartNoAxesColumn,
  ChartPie,
  ChartScatter,
  Funnel,
  Globe,
  Grid3x3,
  Hash,
  LayoutGrid,
  MapPin,
  Table,
  TableProperties,
  Waypoints,
} from '../../ui/icons.ts';
import { KINDS, type Kind } from './kinds.ts';

const ICONS: Record<string, typeof Hash> = {
  Number: Hash,
  Line: ChartLine,
  Area: ChartArea,
  Bar: ChartColumn,
  'Stacked bar': ChartColumnStacked,
  Ranking: ChartBar,
  Pie: ChartPie,
  Histogram: ChartNoAxesColumn,
  'Heat map': Grid3x3,
  Scatter: ChartScatter,
  'Box plot': ChartCandlestick,
  Calendar: CalendarDays,
  Funnel,
  Treemap: LayoutGrid,
  Sankey: Waypoints,
  'Region map': Globe,
  'Point map': MapPin,
  'Pivot table': TableProperties,
  Table,
};

interface KindPickerProps {
  can: (kind: Kind) => boolean;
  kind: Kind | undefined;
  onChoose: (kind: Kind) => void;
}

/** Selects the chart type. A type that does not fit the data is disabled and shows its requirements. */
export function KindPicker({ can, kind, onChoose }: KindPickerProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border.
    <div className="kinds" role="group" aria-label="Chart type">
      {KINDS.map((one) => {
        const Icon = ICONS[one.name] ?? Table;
        const fits = can(one);
        return (
          <button
            key={one.name}
            type="button"
            aria-pressed={one === kind}
            aria-disabled={!fits}
            title={fits ? one.name : `Requires ${one.needs}`}
            onClick={() => fits && onChoose(one)}
          >
            <Icon size={16} aria-hidden="true" />
            {one.name}
          </button>
        );
      })}
    </div>
  );
}
