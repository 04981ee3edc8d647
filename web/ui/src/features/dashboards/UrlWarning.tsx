import { useSearchParams } from 'wouter';
import { TriangleAlert } from '../../ui/icons.ts';
import type { UrlState } from './urlState.ts';

/** Reports invalid URL parameters, which the dashboard ignores, and offers to remove them. */
export function UrlWarning({ urlState }: { urlState: UrlState }) {
  const [, setSearch] = useSearchParams();
  if (urlState.problems.length === 0) return null;
  const removeInvalid = () =>
    setSearch((old) => {
      const next = new URLSearchParams(old);
      for (const key of urlState.invalidKeys) next.delete(key);
      return next;
    });
  return (
    <div className="address-note warn" role="status">
      <TriangleAlert size={14} aria-hidden="true" />
      <span className="grow">{urlState.problems.join(' ')}</span>
      <button type="button" className="btn small" onClick={removeInvalid}>
        Fix URL
      </button>
    </div>
  );
}
