import { useSearchParams } from 'wouter';
import { TriangleAlert } from '../../ui/icons.ts';
import type { Address } from './urlState.ts';

/** Reports invalid URL parameters, which the dashboard ignores, and offers to remove them. */
export function AddressNote({ address }: { address: Address }) {
  const [, setSearch] = useSearchParams();
  if (address.problems.length === 0) return null;
  const mend = () =>
    setSearch((old) => {
      const next = new URLSearchParams(old);
      for (const key of address.wrong) next.delete(key);
      return next;
    });
  return (
    <div className="address-note warn" role="status">
      <TriangleAlert size={14} aria-hidden="true" />
      <span className="grow">{address.problems.join(' ')}</span>
      <button type="button" className="btn small" onClick={mend}>
        Fix URL
      </button>
    </div>
  );
}
