import { describe, expect, it } from 'vitest';
import { roundingError } from './decimals.ts';

describe('roundingError', () => {
  it.each(['', '0', '100', '-.50', '1E30', '0.0000001', '0.30000000000000004'])(
    'should accept "%s"',
    (text) => {
      expect(roundingError(text)).toBe('');
    },
  );

  it.each(['9007199254740993', '1000000000000000000001', '1e-400'])('should report %s', (text) => {
    expect(roundingError(text)).toContain('would be rounded');
  });
});
