import { useState } from 'react';
import { roundingError } from '../../../ui/decimals.ts';
import { typeKind } from '../../../ui/format.ts';
import { Plus, X } from '../../../ui/icons.ts';
import { type CellColors, type ColorRule, OPERATORS, RULE_COLORS } from '../../charts/cellColors.ts';
import { measureName, numberAt, type RenderSpec, type ResultData } from '../../charts/data.ts';
import { hasCells } from '../../charts/display.ts';
import { initialState, resultOf } from '../../charts/planRows.ts';
import { SelectField } from './fields.tsx';

/** The most rules of a column that the resource accepts. */
const RULES_MAX = 10;

interface CellColorOptionsProps {
  chart: RenderSpec;
  data: ResultData;
  onChange: (colors: CellColors[]) => void;
}

/** Returns the rule that a column starts with: one that matches some of its cells. */
function newRule({ rows }: ResultData, at: number, numeric: boolean, count: number): ColorRule {
  const color = RULE_COLORS[count % RULE_COLORS.length] ?? 'Green';
  if (!numeric)
    return { operator: 'Equal', text: String(rows.find((row) => row[at] != null)?.[at] ?? '') || '?', color };
  const numbers = rows.flatMap((row) => numberAt(row, at) ?? []).sort((a, b) => a - b);
  const median = Number((numbers[numbers.length >> 1] ?? 0).toPrecision(2));
  return { operator: count === 0 ? 'AtLeast' : 'LessThan', value: median, color };
}

/** Edits the color rules and the color scale of each column of a table or pivot table. */
export function CellColorOptions({ chart, data, onChange }: CellColorOptionsProps) {
  const all = chart.display?.cellColors ?? [];
  const shown = resultOf(initialState(chart, data));
  const others = (column: string) => all.filter((entry) => entry.column !== column);
  const gone =
    shown.columns.length > 0
      ? all.filter(({ column }) => !shown.columns.some(({ name }) => name === column))
      : [];
  return (
    <>
      {shown.columns.map(({ name, type }, at) => {
        const kind = typeKind(type);
        if (!hasCells(chart, name) || kind === 'time' || kind === 'other') return null;
        const { rules = [], scale } = all.find(({ column }) => column === name) ?? {};
        const change = (part: { rules?: ColorRule[]; scale?: CellColors['scale'] | undefined }) => {
          const next = { rules, scale, ...part };
          const entry = {
            column: name,
            ...(next.rules.length > 0 && { rules: next.rules }),
            ...(next.scale && { scale: next.scale }),
          };
          onChange([...others(name), entry]);
        };
        const label = measureName(shown, at);
        return (
          <fieldset key={name}>
            <legend>{label}</legend>
            {kind === 'number' && (
              <SelectField label="Scale" value={scale} onChange={(next) => change({ scale: next })}>
                <option value="">None</option>
                <option value="Sequential">Low to high</option>
                <option value="Diverging">Below and above zero</option>
              </SelectField>
            )}
            {rules.map((rule, i) => (
              <RuleFields
                key={`${i} of ${rules.length}`}
                label={`${label}, rule ${i + 1}`}
                rule={rule}
                onChange={(next) =>
                  change({ rules: rules.flatMap((old, j) => (j === i ? (next ?? []) : old)) })
                }
              />
            ))}
            <button
              type="button"
              className="btn ghost small add-rule"
              aria-label={`Add rule for ${label}`}
              disabled={rules.length >= RULES_MAX}
              onClick={() =>
                change({ rules: [...rules, newRule(shown, at, kind === 'number', rules.length)] })
              }
            >
              <Plus size={12} aria-hidden="true" />
              Add rule
            </button>
          </fieldset>
        );
      })}
      {gone.map(({ column }) => (
        <button key={column} type="button" className="btn small" onClick={() => onChange(others(column))}>
          {`Remove the colors of the missing column ${column}`}
        </button>
      ))}
    </>
  );
}

interface RuleFieldsProps {
  label: string;
  rule: ColorRule;
  /** Receives null to remove the rule. */
  onChange: (rule: ColorRule | null) => void;
}

function RuleFields({ label, rule, onChange }: RuleFieldsProps) {
  const numeric = rule.text == null;
  // The input can be empty while the user types; the rule keeps its last value.
  const [typed, setTyped] = useState<string>();
  const error = numeric && roundingError(typed ?? '');
  return (
    <div className="color-rule">
      <select
        className="field"
        aria-label={`${label}: color`}
        value={rule.color}
        onChange={({ target }) => onChange({ ...rule, color: target.value as ColorRule['color'] })}
      >
        {RULE_COLORS.map((color) => (
          <option key={color}>{color}</option>
        ))}
      </select>
      <select
        className="field"
        aria-label={`${label}: condition`}
        value={rule.operator}
        disabled={!numeric}
        onChange={({ target }) => onChange({ ...rule, operator: target.value as ColorRule['operator'] })}
      >
        {Object.entries(OPERATORS).map(([operator, title]) => (
          <option key={operator} value={operator}>
            {`if ${title}`}
          </option>
        ))}
      </select>
      <button
        type="button"
        className="btn ghost small icon"
        aria-label={`Remove ${label}`}
        onClick={() => onChange(null)}
      >
        <X size={12} aria-hidden="true" />
      </button>
      <input
        className="field"
        aria-label={`${label}: value`}
        {...(numeric ? { type: 'number', step: 'any' } : { maxLength: 1000 })}
        value={typed ?? rule.text ?? rule.value ?? ''}
        onBlur={() => setTyped(error ? typed : undefined)}
        onChange={({ target: { value } }) => {
          setTyped(value);
          if (value !== '') onChange({ ...rule, ...(numeric ? { value: Number(value) } : { text: value }) });
        }}
      />
      {error && (
        <p className="sm bad" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}
