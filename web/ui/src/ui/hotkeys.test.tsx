import { render } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { setSingleKeys, useHotkeys } from './hotkeys.ts';

function Keys({ run }: { run: (name: string) => void }) {
  useHotkeys([
    { keys: 'g d', description: 'Go', run: () => run('go') },
    { keys: 'r', description: 'Refresh', run: () => run('refresh') },
    { keys: 'ctrl+Enter', description: 'Run', run: () => run('run'), inInputs: true },
  ]);
  return <input aria-label="text" />;
}

const pressAt = (key: string, millis: number) =>
  window.dispatchEvent(
    Object.defineProperty(new KeyboardEvent('keydown', { key }), 'timeStamp', { value: millis }),
  );

afterEach(() => setSingleKeys(true));

it('should handle sequences and single keys only outside inputs', async () => {
  const run = vi.fn();
  const { getByLabelText } = render(<Keys run={run} />);
  const user = userEvent.setup();
  pressAt('g', 0);
  pressAt('d', 1000);
  expect(run).not.toHaveBeenCalled();
  pressAt('g', 2000);
  pressAt('d', 2100);
  await user.keyboard('r');
  expect(run.mock.calls.flat()).toEqual(['go', 'refresh']);
  await user.type(getByLabelText('text'), 'r');
  expect(run).toHaveBeenCalledTimes(2);
  await user.keyboard('{Control>}{Enter}{/Control}');
  expect(run).toHaveBeenLastCalledWith('run');
});

it('should ignore single keys when they are disabled', async () => {
  const run = vi.fn();
  render(<Keys run={run} />);
  setSingleKeys(false);
  await userEvent.keyboard('r');
  expect(run).not.toHaveBeenCalled();
});
