import { WeirError } from '../../api/client.ts';
import { ErrorNote } from '../../ui/ErrorNote.tsx';
import { TriangleAlert } from '../../ui/icons.ts';
import { Popover } from '../../ui/Popover.tsx';

/** The server reports a table that the user may not read as missing, so that its existence stays private. */
const CODES = ['TABLE_NOT_FOUND', 'NAMESPACE_NOT_FOUND', 'PERMISSION_DENIED'];

/** Whether a chart may have failed because the user has no access to its tables. */
export const mayLackAccess = (error: unknown) => error instanceof WeirError && CODES.includes(error.code);

interface AccessNoticeProps {
  /** The errors of the affected charts. */
  errors: unknown[];
  charts: number;
  /** The dashboard's owner; undefined in an embed. */
  owner: string | undefined;
}

/** Reports missing access once for all charts. */
export function AccessNotice({ errors, charts, owner }: AccessNoticeProps) {
  if (errors.length === 0) return null;
  const scope = errors.length === charts ? 'this dashboard' : `${errors.length} of ${charts} charts`;
  return (
    <div className="address-note warn" role="status">
      <TriangleAlert size={14} aria-hidden="true" />
      <span className="grow">
        The data of {scope} is not available to you: you have no access to it, or it no longer exists.{' '}
        {owner === undefined
          ? 'Contact the owner of this site.'
          : `An administrator can grant access. The dashboard belongs to ${owner}.`}
      </span>
      {owner !== undefined && (
        <Popover title="Error details" align="right" width={360} buttonClass="btn small" button="Details">
          {() => <ErrorNote error={errors[0]} />}
        </Popover>
      )}
    </div>
  );
}
