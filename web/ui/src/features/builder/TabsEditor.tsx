import type { DashboardSpec } from '../../api/types.ts';
import { Plus, Trash2 } from '../../ui/icons.ts';
import { chartsOn } from '../dashboard-model/layout.ts';
import { removeChart } from '../dashboard-model/spec.ts';
import { uniqueName } from '../resources/names.ts';

interface TabsEditorProps {
  spec: DashboardSpec;
  selected: string;
  onSelect: (tab: string) => void;
  onChange: (spec: DashboardSpec) => void;
}

/** Adds a tab. If the dashboard has no tabs yet, its charts first go on an Overview tab. */
export function AddTab({ spec, onSelect, onChange }: Omit<TabsEditorProps, 'selected'>) {
  const tabs = spec.tabs ?? [];
  const add = () => {
    const taken = tabs.map((tab) => tab.name);
    const first = tabs.length === 0 ? [{ name: 'overview', title: 'Overview' }] : [];
    const name = uniqueName('tab', [...taken, 'overview']);
    onChange({ ...spec, tabs: [...tabs, ...first, { name, title: 'New tab' }] });
    onSelect(name);
  };
  return (
    <button type="button" className="chip dashed" onClick={add}>
      <Plus size={14} aria-hidden="true" />
      Tab
    </button>
  );
}

/** Selects, renames and removes the tabs of a dashboard. */
export function TabsEditor({ spec, selected, onSelect, onChange }: TabsEditorProps) {
  const tabs = spec.tabs ?? [];
  if (tabs.length === 0) return null;
  const rename = (title: string) =>
    onChange({ ...spec, tabs: tabs.map((tab) => (tab.name === selected ? { ...tab, title } : tab)) });
  const remove = () => {
    // Removing a tab also removes its charts; undo restores both.
    const rest = chartsOn(spec, selected).reduce((s, chart) => removeChart(s, chart.name), spec);
    const left = tabs.filter((tab) => tab.name !== selected);
    const charts = rest.charts.map(({ tab, ...chart }) =>
      left.length > 1 && tab ? { ...chart, tab } : chart,
    );
    onChange({ ...rest, charts, tabs: left.length > 1 ? left : [] });
  };
  return (
    <div className="tab-editor">
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset would add a border. */}
      <div className="tabs" role="group" aria-label="Tabs">
        {tabs.map((tab) =>
          tab.name === selected ? (
            <span key={tab.name} className="row">
              <input
                className="title-input"
                aria-label="Tab title"
                aria-current="page"
                value={tab.title ?? tab.name}
                maxLength={200}
                size={Math.max(6, (tab.title ?? tab.name).length)}
                onChange={(event) => rename(event.target.value)}
              />
              <button
                type="button"
                className="btn ghost small icon"
                aria-label={`Remove the tab ${tab.title || tab.name} and its charts`}
                title="Remove the tab and its charts"
                onClick={remove}
              >
                <Trash2 size={12} aria-hidden="true" />
              </button>
            </span>
          ) : (
            <button key={tab.name} type="button" onClick={() => onSelect(tab.name)}>
              {tab.title || tab.name}
            </button>
          ),
        )}
      </div>
    </div>
  );
}
