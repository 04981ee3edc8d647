import { fireEvent, render, screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { documentOf } from '../report-images/document.ts';
import { chart, reportTexts, result } from '../report-images/testingCharts.ts';
import { ChartView } from './ChartView.tsx';
import type { SelectedMark } from './mark.ts';
import { planChart } from './plan.ts';

// The totals are averages, which no sum of the cells could produce.
const sales = result(
  { state: 'VARCHAR', city: 'VARCHAR', year: 'INTEGER', mean: 'DOUBLE', _grouping: 'VARCHAR' },
  [
    [null, null, null, 26, 'ttt'],
    ['TX', 'Austin', 2024, 10, 'vvv'],
    ['TX', 'Austin', null, 11, 'vvt'],
    ['TX', null, 2023, 20, 'vvv'],
    ['TX', null, null, 21, 'vvt'],
    ['TX', null, 2023, 22, 'vtv'],
    ['TX', null, 2024, 12, 'vtv'],
    ['TX', null, null, 15, 'vtt'],
    [null, null, 2023, 40, 'ovv'],
    [null, null, 2023, 31, 'ttv'],
    [null, null, 2024, 13, 'ttv'],
  ],
);
const spec = chart('PivotTable', { x: 'year', y: ['state', 'city'], value: 'mean' });
const shown = () =>
  screen.getAllByRole('row').map((row) => [...row.children].map((cell) => cell.textContent).join('|'));

describe('PivotTable', () => {
  it("should nest the rows and show the query's totals, apart from null and Other", () => {
    render(<ChartView spec={spec} data={sales} />);
    expect(shown()).toEqual([
      'State|City|2023|2024|Total',
      'TX|Austin||10|11',
      'null|20||21',
      'TX total|22|12|15',
      'Other|null|40||',
      'Total|31|13|26',
    ]);
    expect(reportTexts(spec, sales).join('|')).toContain(
      'State|TX|TX total|Other|Total|City|Austin|null|null|2023|20|22|40|31',
    );
  });

  it('should collapse a group of rows or columns into its subtotal', () => {
    const { rerender } = render(<ChartView spec={spec} data={sales} />);
    fireEvent.click(screen.getByRole('button', { name: 'TX', expanded: true }));
    expect(shown().slice(1, 3)).toEqual(['TX|22|12|15', 'Other|null|40||']);
    rerender(
      <ChartView
        spec={chart('PivotTable', { x: 'state', columns: ['city'], y: ['year'], value: 'mean' })}
        data={sales}
      />,
    );
    expect(shown().slice(0, 3)).toEqual([
      'Year|TX|TX total|Other|Total',
      'Austin|null|null',
      '2023||20|22|40|31',
    ]);
    fireEvent.click(screen.getByRole('button', { name: 'TX', expanded: true }));
    expect(shown().slice(0, 3)).toEqual(['Year|TX|Other|Total', 'null', '2023|22|40|31']);
  });

  it('should report the values of a cell that is clicked or reached with the keyboard', () => {
    const marks: SelectedMark[] = [];
    render(<ChartView spec={spec} data={sales} onMark={(_, mark) => marks.push(mark)} />);
    fireEvent.click(screen.getByText('10'));
    fireEvent.keyDown(screen.getByText('20'), { key: 'ArrowDown' });
    fireEvent.keyDown(document.activeElement ?? document.body, { key: 'Enter' });
    fireEvent.click(screen.getByText('26'));
    expect(
      marks.map(({ row, dimensions, measure }) => [row, dimensions.map(({ cell }) => cell), measure]),
    ).toEqual([
      [1, ['TX', 'Austin', 2024], 'mean'],
      [5, ['TX', 2023], 'mean'],
      [0, [], 'mean'],
    ]);
  });

  it('should keep the totals of a table that is cut, and say so', () => {
    const plan = planChart(spec, sales, { rowsMax: 3, columnsMax: 2 });
    expect(plan.data.rows.map((row) => row[3])).toEqual([26, 11, 22, 15, 31]);
    expect(plan.notices).toEqual([
      'Showing the first 1 of 2 columns.',
      'Showing the first 1 of 3 pivot rows.',
      'The totals include the rest.',
    ]);
    expect(planChart(spec, { ...sales, truncated: true, totalRows: 1_000_000 }).notices).toEqual([
      'Showing the first 11 of 1,000,000 rows.',
      'Empty cells may have values: filter the rows or remove a field.',
    ]);
  });

  it('should continue in the appendix of a PDF, with its header on each page', () => {
    const rows = Array.from({ length: 70 }, (_, i) => [`s${i}`, 2024, i, 1]);
    const long = chart('PivotTable', { x: 'year', y: ['state'], value: 'n', values: ['m'] });
    const answers = { c: result({ state: 'VARCHAR', year: 'INTEGER', n: 'INTEGER', m: 'INTEGER' }, rows) };
    const request = { title: 'T', note: '', flow: false, paged: true, answers };
    const [first, ...appendix] = documentOf({ ...request, spec: { charts: [long], layout: [] } });
    expect([first?.svg.includes('of 70 pivot rows'), first?.notices]).toEqual([true, []]);
    expect(appendix.map(({ svg }) => svg.includes('>State<') && svg.includes('>2024<'))).toEqual([
      true,
      true,
      true,
    ]);
    expect(appendix.flatMap(({ svg }) => svg.match(/>s\d+</g))).toEqual(rows.map(([state]) => `>${state}<`));
  });

  it('should label totals in a plain table, without the marker column', () => {
    const days = result({ day: 'DATE', n: 'INTEGER', _grouping: 'VARCHAR' }, [
      ['2024-01-01', 1, 'v'],
      [null, 1, 't'],
    ]);
    render(<ChartView spec={chart('Table', {})} data={days} />);
    expect(shown()).toEqual(['Day|N', '1 Jan 2024|1', 'Total|1']);
  });
});
