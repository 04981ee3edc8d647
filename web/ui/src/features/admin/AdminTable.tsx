import type { ReactNode } from 'react';

interface AdminTableProps {
  label: string;
  columns: string[];
  /** Whether each row ends with a cell of buttons. */
  actions?: boolean;
  children: ReactNode;
}

/** A table in a card, which scrolls sideways on a narrow screen. */
export function AdminTable({ label, columns, actions = true, children }: AdminTableProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className="card admin-table" aria-label={label} tabIndex={0}>
      <table className="t roomy">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
            {actions && (
              <th>
                <span className="sr">Actions</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </section>
  );
}
