import { describe, expect, it } from 'vitest';
import vectors from '../../../../libs/sql/src/test/resources/lexer-vectors.json';
import { leadingTrivia, tokenizeSql } from './sqlLexer.ts';

describe('tokenizeSql', () => {
  it.each(vectors)('should agree with the server on: $name', ({ sql, tokens }) => {
    const actual = tokenizeSql(sql);
    expect(actual.filter(({ kind }) => kind !== 'WHITESPACE')).toEqual(
      tokens.map(({ kind, text }) => ({ kind, text })),
    );
    expect(actual.map(({ text }) => text).join('')).toBe(sql);
  });

  it('should read a string of several megabytes as one token', () => {
    expect(tokenizeSql(`'${"it''s ".repeat(500_000)}'`).map(({ kind }) => kind)).toEqual(['STRING']);
  });
});

it('should find the comments before a statement, also nested ones', () => {
  expect(leadingTrivia('-- a\n/* b /* c */ d */\nSELECT 1 -- e')).toBe('-- a\n/* b /* c */ d */\n');
});
