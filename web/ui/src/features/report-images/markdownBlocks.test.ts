import { expect, it } from 'vitest';
import { markdownBlocks } from './markdownBlocks.ts';

const texts = (source: string) => markdownBlocks(source).map((lines) => lines.map(({ text }) => text));

it('should reduce inline Markdown to text without changing its meaning', () => {
  expect(
    texts('**a** [b](https://b.example) `c`\nd &amp; ~~e~~ ![f](/f.png) <i>[^1]\n\n---\n\n[^1]: g'),
  ).toEqual([['a b c d & ~~e~~ f <i>[1]'], ['[1] g']]);
});

it('should number and indent nested lists', () => {
  expect(markdownBlocks('## H\n\n3. a\n   - [x] b\n4. c')).toEqual([
    [{ text: 'H', depth: 0, heading: 2 }],
    [
      { text: '3. a', depth: 1 },
      { text: '• [x] b', depth: 2 },
      { text: '4. c', depth: 1 },
    ],
  ]);
});

it('should render a table as one line per row', () => {
  expect(texts('| a | b |\n| - | - |\n| 1 | *2* |')).toEqual([['a | b', '1 | 2']]);
});
