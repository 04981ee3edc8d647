import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import type { FileNote } from '../../api/uploads.ts';
import { OptionSections } from './OptionSections.tsx';
import { FORMAT_OPTIONS, formatByName, LOAD_OPTIONS, optionsFor } from './options.ts';

const sections = (fileName: string, notes: FileNote[] = []) => {
  const format = formatByName(fileName, false);
  return (
    <OptionSections
      loading={optionsFor(LOAD_OPTIONS, format, false)}
      reading={optionsFor(FORMAT_OPTIONS, format, false)}
      explicit={{}}
      detected={{}}
      notes={notes}
      failures={[]}
      onChange={() => {}}
    />
  );
};
const shown = () => screen.queryAllByRole('combobox').map((field) => field.getAttribute('aria-label'));

it('should show few options, and retain one that a message has referred to', () => {
  const { rerender } = render(sections('a.csv'));
  expect(shown()).toEqual(['Header row', 'Delimiter']);
  rerender(sections('a.csv', [{ message: 'Ambiguous dates.', option: 'dateFormat', refuses: true }]));
  rerender(sections('a.csv'));
  expect(shown()).toEqual(['Header row', 'Delimiter', 'Date format']);
});

it('should offer no CSV options for JSON', async () => {
  render(sections('a.jsonl'));
  expect(shown()).toEqual([]);
  await userEvent.click(screen.getByRole('button', { name: 'More options' }));
  expect(shown()).toContain('Date format');
  expect(shown()).not.toContain('Delimiter');
});
