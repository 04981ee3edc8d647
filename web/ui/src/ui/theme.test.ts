import { renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  document.documentElement.classList.remove('dark', 'light');
});

it('should follow the system without reading its media query during a render', async () => {
  const read = vi.fn(() => false);
  let change = (_event: { matches: boolean }) => {};
  vi.stubGlobal('matchMedia', () => ({
    get matches() {
      return read();
    },
    addEventListener(_type: string, listener: typeof change) {
      change = listener;
    },
  }));
  // A new instance, because other test files share the module.
  const path = './theme.ts?test';
  const { useTheme }: typeof import('./theme.ts') = await import(/* @vite-ignore */ path);

  change({ matches: true });

  expect(renderHook(useTheme).result.current).toBe('dark');
  expect(document.documentElement.classList.contains('dark')).toBe(true);
  expect(read).toHaveBeenCalledOnce();
});
