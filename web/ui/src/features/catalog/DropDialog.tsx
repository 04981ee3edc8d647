import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useLocation } from 'wouter';
import { WeirError } from '../../api/client.ts';
import { dropTableOrColumn } from '../../api/index.ts';
import type { TableInfo } from '../../api/types.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { ErrorNote } from '../../ui/ErrorNote.tsx';

interface DropDialogProps {
  info: TableInfo;
  /** The column to drop; undefined to drop the table. */
  column: string | undefined;
  onClose: () => void;
}

/** Confirms dropping a table or column. If it has dependents, lists them and asks for confirmation again. */
export function DropDialog({ info, column, onClose }: DropDialogProps) {
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const name = column ?? info.name;
  const dropping = useMutation({
    mutationFn: (force: boolean) => dropTableOrColumn(info.namespace, info.name, column, force),
    onSuccess: async () => {
      if (column === undefined) navigate('/catalog');
      await client.invalidateQueries({ queryKey: [column === undefined ? 'catalog' : 'table'] });
      onClose();
    },
  });
  const { error } = dropping;
  const used = error instanceof WeirError && error.code === 'IN_USE';
  return (
    <Dialog label={`Drop ${name}`} onClose={onClose}>
      <div className="confirm">
        <h2>Drop {name}?</h2>
        {used ? (
          <p role="alert">{error.message} Its dependents will fail.</p>
        ) : (
          <p className="t2">
            {column
              ? 'The column and its values will be deleted for all users.'
              : 'The table will be dropped for all users. UNDROP TABLE brings it back within its snapshot retention.'}
          </p>
        )}
        {error && !used && <ErrorNote error={error} />}
        <div className="row">
          <span className="grow" />
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          <button
            type="button"
            className="btn danger"
            disabled={dropping.isPending}
            onClick={() => dropping.mutate(used)}
          >
            {used ? 'Drop anyway' : 'Drop'}
          </button>
        </div>
      </div>
    </Dialog>
  );
}
