import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { DynamicTableInfo } from '../../api/types.ts';
import { Refresh } from './Refresh.tsx';

const ACTIVE: DynamicTableInfo = {
  state: 'ACTIVE',
  query: 'FROM orders',
  targetLagSeconds: 120,
  lagSeconds: 0,
  suspended: false,
  author: 'ann',
  lastRefreshEpochMillis: 0,
  refreshMillis: 80,
  refreshMode: 'INCREMENTAL',
  refreshReason: 'the source only received new rows',
};

it('shows the mode and the reason of an up-to-date table', () => {
  render(<Refresh info={ACTIVE} />);

  const text = screen.getByRole('region', { name: 'Dynamic table' }).textContent;
  expect(text).toContain('Up to date');
  expect(text).toContain('2 minutes');
  expect(text).toContain('Incremental: the source only received new rows');
  expect(screen.queryByRole('alert')).toBeNull();
});

it('shows the error and the lag of a failing table', () => {
  render(
    <Refresh info={{ ...ACTIVE, state: 'FAILED', lagSeconds: 300, error: 'VALUE_ERROR: not a number' }} />,
  );

  expect(screen.getByRole('alert').textContent).toContain('not a number');
  expect(screen.getByRole('region').textContent).toContain('above the target');
});
