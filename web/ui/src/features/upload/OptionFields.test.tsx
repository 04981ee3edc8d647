import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { OptionFields } from './OptionFields.tsx';
import { FORMAT_OPTIONS, optionsFor } from './options.ts';

const fields = (given: Record<string, string>) => {
  const onChange = vi.fn();
  render(
    <OptionFields
      fields={optionsFor(FORMAT_OPTIONS, 'csv', false)}
      explicit={given}
      detected={{ delimiter: ';' }}
      notes={[{ message: 'Say dateFormat=dmy.', option: 'dateFormat', refuses: true }]}
      failures={[]}
      onChange={onChange}
    />,
  );
  return onChange;
};

it('should show detected values, and server messages next to their option', () => {
  fields({});
  expect(screen.getByRole<HTMLSelectElement>('combobox', { name: 'Delimiter' }).value).toBe(';');
  const note = screen.getByRole('alert');
  expect(note.textContent).toBe('Say dateFormat=dmy.');
  expect(note.parentElement?.contains(screen.getByRole('combobox', { name: 'Date format' }))).toBe(true);
});

it('should accept a custom value, and reset it', async () => {
  const onChange = fields({ decimal: 'comma' });
  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Delimiter' }), 'other…');
  await userEvent.keyboard('::{Enter}');
  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Decimal separator' }), 'automatic');
  expect(onChange.mock.calls).toEqual([[{ decimal: 'comma', delimiter: '::' }], [{}]]);
});
