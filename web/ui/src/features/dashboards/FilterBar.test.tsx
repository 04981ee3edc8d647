import { render, screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { DashboardResponse } from '../../api/types.ts';
import { FilterBar } from './FilterBar.tsx';
import { readView } from './view.ts';

function renderWithCharts(...names: string[]) {
  const dashboard: DashboardResponse = {
    slug: 'sales',
    favourite: false,
    version: 1,
    owner: 'ada',
    editable: true,
    calendar: { timeZone: 'UTC', weekStart: 'Monday', fiscalYearStartMonth: 1 },
    resource: {
      apiVersion: 'weir.dev/v1alpha1',
      kind: 'Dashboard',
      metadata: { name: 'sales' },
      spec: {
        title: 'Sales',
        warehouseRef: { name: 'local' },
        charts: names.map((name) => ({ name, type: 'Table', sql: 'SELECT 1' })),
      },
    },
  };
  const view = readView(dashboard, new URLSearchParams());
  render(
    <FilterBar
      dashboard={dashboard}
      view={view}
      onGrain={() => {}}
      onChange={() => {}}
      onClearCrossFilter={() => {}}
    />,
  );
}

describe('FilterBar without filters', () => {
  it('should suggest filtering the other charts', () => {
    renderWithCharts('months', 'regions');
    expect(screen.getByRole('toolbar').textContent).toContain('filter the other charts');
  });

  it('should be hidden if there is no other chart', () => {
    renderWithCharts('months');
    expect(screen.queryByRole('toolbar')).toBeNull();
  });
});
