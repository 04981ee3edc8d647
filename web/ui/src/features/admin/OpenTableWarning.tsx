import type { OpenBaseTable } from '../../api/admin.ts';
import type { GrantDraft } from './roleDraft.ts';

interface OpenTableWarningProps {
  open: OpenBaseTable;
  grants: GrantDraft[];
  onChange: (grants: GrantDraft[]) => void;
}

/** Warns that the row filters leave a model's base table open, and offers the filter that closes it. */
export function OpenTableWarning({ open, grants, onChange }: OpenTableWarningProps) {
  const { table, models, message, rowFilter } = open;
  return (
    <section className="admin-note grant-result" aria-label={`${table} is not restricted`}>
      <p role="status">
        {message} Affected models: {models.join(', ')}.
      </p>
      {rowFilter && <code className="mono">{rowFilter}</code>}
      {rowFilter && open.grants.length > 0 && (
        <div>
          <button
            type="button"
            className="btn small"
            onClick={() =>
              onChange(
                grants.map((grant, i) =>
                  open.grants.includes(i) ? { ...grant, rowFilter, filter: null } : grant,
                ),
              )
            }
          >
            Add this filter to {table}
          </button>
        </div>
      )}
    </section>
  );
}
