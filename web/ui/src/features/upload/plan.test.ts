import { describe, expect, it } from 'vitest';
import type { FilePreview } from '../../api/uploads.ts';
import { type Choices, nameForTable, optionIn, plannedColumns, problemOf, requestOf } from './plan.ts';

const preview: FilePreview = {
  format: 'csv',
  options: { header: 'true', delimiter: ';' },
  sheets: [],
  columns: [
    { name: 'ID', type: 'BIGINT' },
    { name: 'Unit price', type: 'DOUBLE' },
  ],
  rows: [
    ['1', '2.5'],
    ['2', null],
  ],
  notes: [],
};

const choices = (more: Partial<Choices> = {}): Choices => ({
  target: { namespace: 'default', name: 'orders', columns: null },
  options: {},
  names: {},
  types: {},
  key: undefined,
  ...more,
});

const request = (file: FilePreview, chosen: Choices) => requestOf(file, plannedColumns(file, chosen), chosen);

describe('a new table', () => {
  it('should be created by the server when its columns match the file', () => {
    expect(request(preview, choices())).toEqual({
      options: { header: 'true', delimiter: ';', ifExists: 'fail', primaryKey: 'ID' },
    });
  });

  it('should have numbered rows when no column is the key', () => {
    const twice = {
      ...preview,
      rows: [
        ['1', '2.5'],
        ['1', null],
      ],
    };
    expect(request(twice, choices()).options).toMatchObject({ generateKey: 'row_id' });
    expect(request(preview, choices({ key: [] })).options).toMatchObject({ generateKey: 'row_id' });
  });

  it('should be created first when a column has another name or type', () => {
    const chosen = choices({ names: { 'Unit price': 'price' }, types: { ID: 'VARCHAR' } });
    expect(request(preview, chosen)).toEqual({
      create: 'CREATE TABLE "default".orders (\n  ID VARCHAR,\n  price DOUBLE,\n  PRIMARY KEY (ID)\n)',
      options: { header: 'true', delimiter: ';', columns: 'ID,price' },
    });
  });
});

describe('an existing table', () => {
  const target = { namespace: 'default', name: 'orders', columns: ['id', 'price'] };

  it('should map columns by name, or as the user chose', () => {
    const [id, price] = preview.columns;
    if (!id || !price) throw new Error('no columns');
    const matched = { ...preview, columns: [{ ...id, tableColumn: 'id' }, price] };
    const open = plannedColumns(matched, choices({ target }));
    expect(problemOf(open, target)).toBe('Select a table column for “Unit price”.');
    expect(request(matched, choices({ target, names: { 'Unit price': 'price' } }))).toEqual({
      options: { header: 'true', delimiter: ';', columns: 'id,price' },
    });
  });

  it('should map the columns of a file without a header by position', () => {
    const unnamed = { ...preview, options: { header: 'false' } };
    expect(plannedColumns(unnamed, choices({ target })).map((column) => column.name)).toEqual([
      'id',
      'price',
    ]);
  });
});

it('should not load two columns into one', () => {
  const chosen = choices({ names: { 'Unit price': 'id' } });
  expect(problemOf(plannedColumns(preview, chosen), chosen.target)).toBe('Two columns are named “id”.');
});

it('should find the option that a message mentions', () => {
  expect(optionIn('Say dateFormat=dmy or dateFormat=mdy.', ['decimal', 'dateFormat'])).toBe('dateFormat');
  expect(optionIn('line 3: a=b is no number', ['decimal'])).toBeUndefined();
});

it('should name a table after its file', () => {
  expect(nameForTable('Sales 2026-Q1.csv.gz')).toBe('sales_2026_q1');
  expect(nameForTable('2026.parquet')).toBe('t_2026');
  expect(nameForTable('….csv')).toBe('upload');
});
