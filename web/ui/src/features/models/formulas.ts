import type { TypeKind } from '../../ui/format.ts';
import { stringLiteral } from '../../ui/sql.ts';

/** An input of a formula: a field or a constant of the given kind, or one of a few SQL fragments. */
export type Slot = { label: string } & ({ kind: TypeKind | 'any' } | { choices: Record<string, string> });

/** A common calculation that a form can edit. The model stores only its SQL. */
export interface Formula {
  title: string;
  /** The expression, with `{}` for each slot. */
  sql: string;
  slots: Slot[];
}

const binary = (title: string, sql: string, second: string): Formula => ({
  title,
  sql,
  slots: [
    { label: 'Value', kind: 'number' },
    { label: second, kind: 'number' },
  ],
});

export const FORMULAS: Formula[] = [
  binary('Multiply', '{} * {}', 'Times'),
  binary('Divide', '{} / nullif({}, 0)', 'Divided by'),
  binary('Add', '{} + {}', 'Plus'),
  binary('Subtract', '{} - {}', 'Minus'),
  {
    title: 'If, then, else',
    sql: 'CASE WHEN {} {} {} THEN {} ELSE {} END',
    slots: [
      { label: 'If', kind: 'any' },
      {
        label: 'Comparison',
        choices: {
          '=': 'is',
          '<>': 'is not',
          '>': 'is greater than',
          '>=': 'is at least',
          '<': 'is less than',
          '<=': 'is at most',
        },
      },
      { label: 'Compared with', kind: 'any' },
      { label: 'Then', kind: 'any' },
      { label: 'Else', kind: 'any' },
    ],
  },
  {
    title: 'Combine text',
    sql: 'concat_ws({}, {}, {})',
    slots: [
      { label: 'Separator', choices: { "' '": 'Space', "', '": 'Comma', "'-'": 'Hyphen', "''": 'None' } },
      { label: 'First', kind: 'text' },
      { label: 'Second', kind: 'text' },
    ],
  },
  {
    title: 'Time between dates',
    sql: 'date_sub({}, {}, {})',
    slots: [
      {
        label: 'Unit',
        choices: {
          "'day'": 'Whole days',
          "'hour'": 'Whole hours',
          "'minute'": 'Whole minutes',
          "'month'": 'Whole months',
          "'year'": 'Whole years',
        },
      },
      { label: 'Start', kind: 'time' },
      { label: 'End', kind: 'time' },
    ],
  },
  {
    title: 'Replace null',
    sql: 'coalesce({}, {})',
    slots: [
      { label: 'Value', kind: 'any' },
      { label: 'Replacement', kind: 'any' },
    ],
  },
];

const NUMBER = String.raw`-?\d+(?:\.\d+)?`;
const STRING = `'(?:[^']|'')*'`;
const DATE = String.raw`DATE '\d{4}-\d{2}-\d{2}'`;
const NAME = String.raw`(?:[A-Za-z_]\w*|"(?:[^"]|"")+")`;
const OPERAND = String.raw`${DATE}|${NUMBER}|${STRING}|${NAME}(?:\.${NAME})?`;

const escaped = (text: string) => text.replace(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);

/** Returns the expression of a formula with the given SQL in its slots. */
export const expressionOf = ({ sql }: Formula, operands: string[]) =>
  sql
    .split('{}')
    .map((part, i) => part + (operands[i] ?? ''))
    .join('');

/** The inverse of `expressionOf`; null if no formula generates the expression. */
export function parseFormula(expression: string): { formula: Formula; operands: string[] } | null {
  for (const formula of FORMULAS) {
    const groups = formula.slots.map(
      (slot) => `(${'choices' in slot ? Object.keys(slot.choices).map(escaped).join('|') : OPERAND})`,
    );
    const pattern = formula.sql.split('{}').map((part, i) => escaped(part) + (groups[i] ?? ''));
    const match = new RegExp(`^${pattern.join('')}$`).exec(expression);
    if (match) return { formula, operands: match.slice(1) };
  }
  return null;
}

/** Returns typed text as a SQL constant. Text that is neither a number nor a date becomes a string. */
export function constantOf(text: string, kind: TypeKind | 'any'): string {
  if (kind === 'text') return stringLiteral(text);
  if (/^\d{4}-\d{2}-\d{2}$/.test(text)) return `DATE ${stringLiteral(text)}`;
  // A leading zero marks a code, such as a postal code.
  const isNumber = new RegExp(`^${NUMBER}$`).test(text) && (kind === 'number' || !/^0\d/.test(text));
  return isNumber ? text : stringLiteral(text);
}

/** The inverse of `constantOf`; null if the operand is a field. */
export function constantText(operand: string): string | null {
  if (new RegExp(`^${NUMBER}$`).test(operand)) return operand;
  return /^(?:DATE )?'(.*)'$/s.exec(operand)?.[1]?.replaceAll("''", "'") ?? null;
}
