import { useMutation } from '@tanstack/react-query';
import { useRef } from 'react';
import { useHotkeys } from '../../ui/hotkeys.ts';

interface FormatButtonProps {
  sql: string;
  onFormatted: (sql: string) => void;
}

/** Formats the text of a tab. The formatter is loaded on first use. */
export function FormatButton({ sql, onFormatted }: FormatButtonProps) {
  // The user may type while the formatter loads.
  const latest = useRef(sql);
  latest.current = sql;
  const format = useMutation({
    mutationFn: async (_requestedFor: string) => {
      const { formatSql } = await import('./formatSql.ts');
      onFormatted(formatSql(latest.current));
    },
  });
  useHotkeys([
    { keys: 'ctrl+F', description: 'Format the SQL', run: () => format.mutate(sql), inInputs: true },
  ]);
  return (
    <>
      <button
        type="button"
        className="btn"
        title="Format the SQL (Ctrl Shift F)"
        disabled={sql.trim() === ''}
        onClick={() => format.mutate(sql)}
      >
        Format
      </button>
      {format.error && format.variables === sql && (
        <span className="tag bad ell" role="alert" title={format.error.message}>
          not formatted: {format.error.message}
        </span>
      )}
    </>
  );
}
