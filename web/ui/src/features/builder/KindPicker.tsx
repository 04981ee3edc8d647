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
  Gauge,
  Globe,
  Grid3x3,
  Hash,
  LayoutGrid,
  MapPin,
  Table,
  TableProperties,
  Waypoints,
} from '../../ui/icons.ts';
import { type ChartKind, KINDS } from './kinds.ts';

const ICONS: Record<string, typeof Hash> = {
  Number: Hash,
  Gauge,
  Line: ChartLine,
  Area: ChartArea,
  Bar: ChartColumn,
  'Stacked bar': ChartColumnStacked,
  '100% bar': ChartColumnStacked,
  'Bar and line': ChartLine,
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
  isAvailable: (kind: ChartKind) => boolean;
  kind: ChartKind | undefined;
  onChoose: (kind: ChartKind) => void;
}

/** Selects the chart type. A type that does not fit the data is disabled and shows its requirements. */
export function KindPicker({ isAvailable, kind, onChoose }: KindPickerProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border.
    <div className="kinds" role="group" aria-label="Chart type">
      {KINDS.map((item) => {
        const Icon = ICONS[item.name] ?? Table;
        const fits = isAvailable(item);
        return (
          <button
            key={item.name}
            type="button"
            aria-pressed={item === kind}
            aria-disabled={!fits}
            title={fits ? item.name : `Requires ${item.requires}`}
            onClick={() => fits && onChoose(item)}
          >
            <Icon size={16} aria-hidden="true" />
            {item.name}
          </button>
        );
      })}
    </div>
  );
}
