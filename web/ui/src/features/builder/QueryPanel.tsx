import { typeKind } from '../../ui/format.ts';
import { Clock, Hash, Plus, ToggleLeft, Type, X } from '../../ui/icons.ts';
import {
  AGGREGATES,
  type Aggregate,
  type BuilderQuery,
  CYCLES,
  GRAINS,
  type Grain,
  type Group,
  type Measure,
  type Order,
} from './builderQuery.ts';
import { groupFor, type KnownField, numbersOf } from './defaults.ts';

const AGGREGATE_LABELS: Record<Aggregate, string> = {
  count: 'Row count',
  distinct: 'Distinct count',
  sum: 'Sum',
  mean: 'Mean',
  median: 'Median',
  min: 'Minimum',
  max: 'Maximum',
  p25: 'First quartile',
  p75: 'Third quartile',
  p90: 'P90',
};
const ORDERS: Record<Order, string> = {
  groups: 'by group',
  largest: 'largest first',
  newest: 'newest first',
};
const LIMITS = [5, 10, 15, 20, 50, 100, 1000];
const GROUPS_MAX = 3;
const MEASURES_MAX = 8;

interface QueryPanelProps {
  query: BuilderQuery;
  fields: KnownField[];
  onChange: (query: BuilderQuery) => void;
}

/** Edits the measures, groups, order and limit of a builder query. */
export function QueryPanel({ query, fields, onChange }: QueryPanelProps) {
  const { groups, measures, order, limit } = query;
  const numbers = numbersOf(fields);
  const setGroups = (next: Group[]) => onChange({ ...query, groups: next });
  const setMeasures = (next: Measure[]) => onChange({ ...query, measures: next });
  const add = (field: KnownField) => {
    if (typeKind(field.type) === 'number' && !field.key)
      setMeasures([...measures.filter((m) => m.column), { aggregate: 'mean', column: field.name }]);
    else setGroups([...groups, groupFor(field)].slice(-GROUPS_MAX));
  };
  return (
    <>
      <fieldset>
        <legend>Measures</legend>
        {measures.map((measure, i) => (
          <div key={i} className="slot">
            <select
              className="field"
              aria-label={`Measure ${i + 1}`}
              value={measure.aggregate}
              onChange={(event) => {
                const aggregate = event.target.value as Aggregate;
                const column = measure.column ?? (aggregate === 'distinct' ? fields : numbers)[0]?.name;
                const next = { aggregate, ...(aggregate !== 'count' && column && { column }) };
                setMeasures(measures.map((m, at) => (at === i ? next : m)));
              }}
            >
              {AGGREGATES.filter((a) => a === 'count' || a === 'distinct' || numbers.length > 0).map((a) => (
                <option key={a} value={a}>
                  {AGGREGATE_LABELS[a]}
                </option>
              ))}
            </select>
            {measure.aggregate !== 'count' && (
              <ColumnSelect
                label={`Column of measure ${i + 1}`}
                value={measure.column ?? ''}
                fields={measure.aggregate === 'distinct' ? fields : numbers}
                onChange={(column) =>
                  setMeasures(measures.map((m, at) => (at === i ? { ...measure, column } : m)))
                }
              />
            )}
            {measures.length > 1 && (
              <Remove
                noun={`measure ${i + 1}`}
                onClick={() => setMeasures(measures.filter((_, at) => at !== i))}
              />
            )}
          </div>
        ))}
        {measures.length < MEASURES_MAX && (
          <AddButton
            noun="measure"
            onClick={() =>
              setMeasures([
                ...measures,
                numbers[0]
                  ? {
                      aggregate: 'mean',
                      column: (numbers.find((f) => !measures.some((m) => m.column === f.name)) ?? numbers[0])
                        .name,
                    }
                  : { aggregate: 'count' },
              ])
            }
          />
        )}
      </fieldset>
      <fieldset>
        <legend>Group by</legend>
        {groups.map((group, i) => (
          <div key={i} className="slot">
            <ColumnSelect
              label={`Group ${i + 1}`}
              value={group.column}
              fields={fields}
              onChange={(column) => {
                const field = fields.find((f) => f.name === column);
                if (field) setGroups(groups.map((g, at) => (at === i ? groupFor(field) : g)));
              }}
            />
            <Granularity
              group={group}
              field={fields.find((f) => f.name === group.column)}
              onChange={(next) => setGroups(groups.map((g, at) => (at === i ? next : g)))}
            />
            <Remove noun={`group ${i + 1}`} onClick={() => setGroups(groups.filter((_, at) => at !== i))} />
          </div>
        ))}
        {groups.length < GROUPS_MAX && (
          <AddButton
            noun="group"
            onClick={() => {
              const free = fields.filter((f) => !f.key && !groups.some((g) => g.column === f.name));
              // Prefer a non-numeric column as the default group.
              const field = free.find((f) => typeKind(f.type) !== 'number') ?? free[0] ?? fields[0];
              if (field) setGroups([...groups, groupFor(field)]);
            }}
          />
        )}
      </fieldset>
      {groups.length > 0 && (
        <fieldset>
          <legend>Rows</legend>
          <div className="slot">
            <select
              className="field"
              aria-label="Order"
              value={order}
              onChange={(event) => onChange({ ...query, order: event.target.value as Order })}
            >
              {(Object.keys(ORDERS) as Order[]).map((name) => (
                <option key={name} value={name}>
                  {ORDERS[name]}
                </option>
              ))}
            </select>
            <select
              className="field"
              aria-label="Row limit"
              value={limit ?? ''}
              onChange={(event) => onChange({ ...query, limit: Number(event.target.value) || null })}
            >
              <option value="">all</option>
              {[...new Set([...LIMITS, ...(limit ? [limit] : [])])].map((n) => (
                <option key={n} value={n}>
                  first {n}
                </option>
              ))}
            </select>
          </div>
        </fieldset>
      )}
      <fieldset>
        <legend>Columns of {query.table}</legend>
        <div className="columns">
          {fields.map((field) => (
            <button
              key={field.name}
              type="button"
              title={`${field.type.toLowerCase()}: add this column to the chart`}
              onClick={() => add(field)}
            >
              <TypeIcon type={field.type} />
              <span className="ell grow">{field.name}</span>
              <Plus size={12} aria-hidden="true" />
            </button>
          ))}
        </div>
      </fieldset>
    </>
  );
}

function TypeIcon({ type }: { type: string }) {
  const Icon = { number: Hash, time: Clock, boolean: ToggleLeft, text: Type, other: Type }[typeKind(type)];
  return <Icon size={12} aria-hidden="true" />;
}

interface ColumnSelectProps {
  label: string;
  value: string;
  fields: KnownField[];
  onChange: (column: string) => void;
}

const ColumnSelect = ({ label, value, fields, onChange }: ColumnSelectProps) => (
  <select
    className="field grow"
    aria-label={label}
    value={value}
    onChange={(event) => onChange(event.target.value)}
  >
    {fields.map((field) => (
      <option key={field.name}>{field.name}</option>
    ))}
  </select>
);

interface GranularityProps {
  group: Group;
  field: KnownField | undefined;
  onChange: (group: Group) => void;
}

/** Selects the time grain of a temporal group, or the bin width of a numeric group. */
function Granularity({ group, field, onChange }: GranularityProps) {
  const { column } = group;
  const kind = typeKind(field?.type ?? '');
  if (kind === 'time') {
    return (
      <select
        className="field"
        aria-label={`Time grain of ${column}`}
        value={group.grain ?? ''}
        onChange={(event) =>
          onChange({ column, ...(event.target.value && { grain: event.target.value as Grain }) })
        }
      >
        {[...GRAINS, ...CYCLES].map((grain) => (
          <option key={grain} value={grain}>
            {(CYCLES as readonly string[]).includes(grain) ? grain : `each ${grain}`}
          </option>
        ))}
        <option value="">exact value</option>
      </select>
    );
  }
  if (kind !== 'number') return null;
  const suggested = field ? groupFor(field).step : undefined;
  const base = group.step ?? suggested ?? 10;
  return (
    <select
      className="field"
      aria-label={`Bin width of ${column}`}
      value={group.step ?? ''}
      onChange={(event) =>
        onChange({ column, ...(event.target.value && { step: Number(event.target.value) }) })
      }
    >
      <option value="">each value</option>
      {[base / 10, base / 5, base / 2, base, base * 2, base * 5, base * 10].map((step) => (
        <option key={step} value={step}>
          bins of {Number(step.toPrecision(3))}
        </option>
      ))}
    </select>
  );
}

const Remove = ({ noun, onClick }: { noun: string; onClick: () => void }) => (
  <button
    type="button"
    className="btn ghost small icon"
    aria-label={`Remove ${noun}`}
    title="Remove"
    onClick={onClick}
  >
    <X size={14} aria-hidden="true" />
  </button>
);

const AddButton = ({ noun, onClick }: { noun: string; onClick: () => void }) => (
  <button type="button" className="btn ghost small" onClick={onClick}>
    <Plus size={14} aria-hidden="true" />
    Add a {noun}
  </button>
);
