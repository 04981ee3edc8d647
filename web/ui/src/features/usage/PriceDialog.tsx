import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { deletePrice, savePrice, type UsagePrice } from '../../api/activity.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import '../../ui/forms.css';

const CURRENCIES = Intl.supportedValuesOf('currency');

/** Sets the price per CPU hour, or shows the price that the Warehouse resource sets. */
export function PriceDialog({
  price,
  onClose,
}: {
  price: UsagePrice | null | undefined;
  onClose: () => void;
}) {
  const [cpuHour, setCpuHour] = useState(price ? String(price.cpuHour) : '');
  const [currency, setCurrency] = useState(price?.currency ?? 'USD');
  const client = useQueryClient();
  const save = useMutation({
    mutationFn: async (remove: boolean) => {
      await (remove ? deletePrice() : savePrice({ cpuHour: Number(cpuHour), currency }));
      await client.invalidateQueries();
    },
    onSuccess: onClose,
  });
  const managed = price?.managed ?? false;
  return (
    <Dialog label="Price per CPU hour" className="price-dialog" onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          save.mutate(false);
        }}
      >
        <div className="save-form">
          <h2>Price per CPU hour</h2>
          <p className="t2">
            The cost is the measured CPU time multiplied by this price, also for past days. The bill applies
            it to the cores that the pods request.
          </p>
          <div className="row">
            <label className="grow">
              Price
              <input
                className="field tall"
                type="number"
                required
                min={0}
                max={1_000_000}
                step="any"
                disabled={managed}
                value={cpuHour}
                onChange={(event) => setCpuHour(event.target.value)}
              />
            </label>
            <label>
              Currency
              <select
                className="field tall"
                disabled={managed}
                value={currency}
                onChange={(event) => setCurrency(event.target.value)}
              >
                {[...new Set([...CURRENCIES, currency])].map((code) => (
                  <option key={code}>{code}</option>
                ))}
              </select>
            </label>
          </div>
          <p className="sm t2">
            {managed
              ? 'The Warehouse resource sets this price. Change it there:'
              : 'To keep the price in Git, set it in the Warehouse resource, which takes precedence:'}
          </p>
          <pre className="code">{`spec:\n  pricing:\n    cpuHour: ${cpuHour || 0}\n    currency: ${currency}`}</pre>
        </div>
        {save.error && <ErrorNote error={save.error} />}
        <div className="dialog-foot">
          {price && !managed && (
            <button type="button" className="btn danger" onClick={() => save.mutate(true)}>
              Remove price
            </button>
          )}
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            {managed ? 'Close' : 'Cancel'}
          </button>
          {!managed && (
            <button type="submit" className="btn primary" disabled={save.isPending}>
              Save
            </button>
          )}
        </div>
      </form>
    </Dialog>
  );
}
