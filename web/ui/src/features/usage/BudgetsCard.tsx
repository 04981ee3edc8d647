import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Usage } from '../../api/activity.ts';
import { type Budget, listBudgets, POD_HOURS } from '../../api/bill.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { locale } from '../../ui/format.ts';
import { Warnings } from '../../ui/Warnings.tsx';
import { BudgetDialog } from './BudgetDialog.tsx';
import { costText } from './cost.ts';

const STATES = {
  OK: 'Within budget',
  WARNING: 'Warning level reached',
  EXHAUSTED: 'Exhausted',
  NO_PRICE: 'Not enforced without a price',
};

const useBudgets = () => useQuery({ queryKey: ['budgets'], queryFn: listBudgets, staleTime: 0 });

const quantity = (value: number, { unit }: Budget) =>
  unit && unit !== POD_HOURS
    ? costText(value, unit)
    : `${value.toLocaleString(locale(), value < 1 ? { maximumSignificantDigits: 3 } : {})} ${unit ?? ''}`;

/** Warns of the budgets that need attention. */
export function BudgetWarnings() {
  const warnings = (useBudgets().data ?? [])
    .filter(({ state }) => state !== 'OK')
    .map(({ role, state }) => `Budget of the role ${role}: ${STATES[state].toLowerCase()}.`);
  return warnings.length > 0 && <Warnings warnings={warnings} />;
}

/** Lists the monthly budgets of the user's roles. An administrator sees and edits all of them. */
export function BudgetsCard({ usage }: { usage: Usage }) {
  const { data = [], error } = useBudgets();
  const [editing, setEditing] = useState<{ budget?: Budget }>();
  const admin = usage.allUsers;
  if (!admin && !error && data.length === 0) return null;
  return (
    <section className="card" aria-label="Budgets">
      <div className="bill-head">
        <h2>Budgets this month (UTC)</h2>
        {admin && (
          <button type="button" className="btn" onClick={() => setEditing({})}>
            Add a budget
          </button>
        )}
      </div>
      {error && <ErrorNote error={error} />}
      {data.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        <div className="scroll" tabIndex={0}>
          <table className="t roomy">
            <thead>
              <tr>
                <th>Role</th>
                <th className="r">Used (estimated)</th>
                <th className="r">Limit</th>
                <th>State</th>
                <th>At the limit</th>
                {admin && <th>Change</th>}
              </tr>
            </thead>
            <tbody>
              {data.map((budget) => (
                <tr key={budget.role}>
                  <td>{budget.role}</td>
                  <td className="r">{budget.used == null ? 'Unknown' : quantity(budget.used, budget)}</td>
                  <td className="r">{quantity(budget.limit, budget)}</td>
                  <td>{STATES[budget.state]}</td>
                  <td>{budget.refuses ? 'Refuses' : 'Warns'}</td>
                  {admin && (
                    <td>
                      {budget.managed ? (
                        'In its WarehouseRole'
                      ) : (
                        <button
                          type="button"
                          className="btn"
                          aria-label={`Edit the budget of ${budget.role}`}
                          onClick={() => setEditing({ budget })}
                        >
                          Edit
                        </button>
                      )}
                    </td>
                  )}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {editing && (
        <BudgetDialog
          budget={editing.budget}
          taken={data.map(({ role }) => role)}
          currency={usage.price?.currency}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
}
