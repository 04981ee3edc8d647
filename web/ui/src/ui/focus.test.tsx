import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { focusAfterRender } from './focus.ts';

it('should move the focus, unless the user moves it first', async () => {
  render(['a', 'b', 'c'].map((name) => <input key={name} aria-label={name} />));
  const field = (name: string) => screen.getByLabelText(name);

  focusAfterRender(() => field('a'));
  await new Promise(requestAnimationFrame);
  expect(document.activeElement).toBe(field('a'));

  focusAfterRender(() => field('b'));
  field('c').focus();
  await new Promise(requestAnimationFrame);
  expect(document.activeElement).toBe(field('c'));
});
