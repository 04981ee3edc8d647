import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { CellRun, NotebookCell, NotebookSpec } from '../../api/types.ts';
import { ChartDialog } from './ChartDialog.tsx';
import { showResults } from './results.ts';

const resultWith = (name: string, type: string, value: unknown) =>
  ({
    name,
    sql: '',
    rows: [[value]],
    status: { id: name, columns: [{ name: 'n', type }], stats: { truncated: false } },
  }) as unknown as CellRun;

it('keeps the suggested chart when the title is typed before the suggestion is shown', () => {
  const client = new QueryClient();
  showResults(client, 'book', [resultWith('word', 'VARCHAR', 'a'), resultWith('total', 'BIGINT', 42)]);
  const added: NotebookCell['chart'][] = [];
  render(
    <QueryClientProvider client={client}>
      <ChartDialog
        slug="book"
        spec={{ cells: [] } as unknown as NotebookSpec}
        chart={{ query: 'word', type: 'Table' }}
        isNew
        queries={['word', 'total']}
        onDone={(chart) => added.push(chart)}
        onClose={() => {}}
      />
    </QueryClientProvider>,
  );

  // Fire both events in one `act`, so that the second arrives before React has rendered the first.
  act(() => {
    fireEvent.change(screen.getByLabelText('Cell'), { target: { value: 'total' } });
    fireEvent.change(screen.getByLabelText('Chart title'), { target: { value: 'Total' } });
  });
  fireEvent.click(screen.getByText('Add chart'));

  expect(added).toMatchObject([{ query: 'total', title: 'Total', type: 'BigNumber' }]);
});
