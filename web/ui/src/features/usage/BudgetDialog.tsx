import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { type Budget, deleteBudget, POD_HOURS, saveBudget } from '../../api/bill.ts';
import { listRoles } from '../../api/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import '../../ui/forms.css';

interface BudgetDialogProps {
  /** Undefined for a new budget. */
  budget: Budget | undefined;
  /** The roles that already have a budget. */
  taken: string[];
  currency: string | undefined;
  onClose: () => void;
}

const draftOf = (budget: Budget | undefined, currency: string | undefined) => ({
  role: budget?.role ?? '',
  limit: String(budget?.limit ?? ''),
  unit: (budget ? budget.unit !== POD_HOURS : currency) ? 'amount' : 'podHours',
  warnPercent: String(budget?.warnPercent ?? 80),
  action: budget?.refuses ? 'refuse' : 'warn',
});

/** Sets or removes the monthly budget of a role. */
export function BudgetDialog({ budget, taken, currency, onClose }: BudgetDialogProps) {
  const [draft, setDraft] = useState(draftOf(budget, currency));
  const roles = useQuery({ queryKey: ['roles'], queryFn: listRoles, staleTime: 0 });
  const client = useQueryClient();
  const save = useMutation({
    mutationFn: async (remove: boolean) => {
      const body = {
        [draft.unit]: Number(draft.limit),
        warnPercent: Number(draft.warnPercent),
        refuse: draft.action === 'refuse',
      };
      await (remove ? deleteBudget(draft.role) : saveBudget(draft.role, body));
      await client.invalidateQueries({ queryKey: ['budgets'] });
    },
    onSuccess: onClose,
  });
  const field = (name: keyof typeof draft) => ({
    className: 'field tall',
    required: true,
    value: draft[name],
    onChange: (event: { target: { value: string } }) => setDraft({ ...draft, [name]: event.target.value }),
  });
  const names = budget
    ? [budget.role]
    : (roles.data ?? []).map(({ name }) => name).filter((name) => !taken.includes(name));
  const error = save.error ?? roles.error;
  return (
    <Dialog label="Monthly budget" className="price-dialog" onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          save.mutate(false);
        }}
      >
        <div className="save-form">
          <h2>Monthly budget</h2>
          <p className="t2">
            Limits the share of the bill, including idle time, that all members of a role use together.
          </p>
          <label>
            Role
            <select {...field('role')} disabled={Boolean(budget)}>
              <option value="">Choose a role</option>
              {names.map((name) => (
                <option key={name} value={name}>
                  {name}
                </option>
              ))}
            </select>
          </label>
          <div className="row">
            <label className="grow">
              Limit
              <input {...field('limit')} type="number" min={0} max={1e9} step="any" />
            </label>
            <label>
              Unit
              <select {...field('unit')}>
                <option value="podHours">Pod-hours</option>
                <option value="amount" disabled={!currency}>
                  {currency ?? 'Amount (needs a price)'}
                </option>
              </select>
            </label>
          </div>
          <label>
            Warn from (%)
            <input {...field('warnPercent')} type="number" min={1} max={100} />
          </label>
          <label>
            When it is exhausted
            <select {...field('action')}>
              <option value="warn">Only warn</option>
              <option value="refuse">Refuse queries and writes</option>
            </select>
          </label>
        </div>
        {error && <ErrorNote error={error} />}
        <div className="dialog-foot">
          {budget && (
            <button type="button" className="btn danger" onClick={() => save.mutate(true)}>
              Remove budget
            </button>
          )}
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          <button type="submit" className="btn primary" disabled={save.isPending}>
            Save
          </button>
        </div>
      </form>
    </Dialog>
  );
}
