import { render, waitFor } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { Markdown } from './Markdown.tsx';

async function rendered(text: string) {
  const { container } = render(<Markdown text={text} />);
  await waitFor(() => expect(container.querySelector('.pending')).toBeNull());
  return container.firstElementChild as HTMLElement;
}

const texts = (root: HTMLElement, selector: string) =>
  [...root.querySelectorAll(selector)].map((e) => e.textContent);

describe('Markdown', () => {
  it('should render blocks, with headings below the page title', async () => {
    const root = await rendered('# A\n## B\n\ntext\nmore\n\n- x\n  1. y\n\n```\ncode\n```\n> q');
    expect([...root.children].map((e) => e.tagName)).toEqual(['H2', 'H3', 'P', 'UL', 'PRE', 'BLOCKQUOTE']);
    expect(texts(root, 'ul ol li')).toEqual(['y']);
  });

  it('should render tables, task lists and strikethrough', async () => {
    const root = await rendered('| a | b |\n| - | - |\n| 1 | 2 |\n\n- [x] done\n\n~~old~~ ~5~10');
    expect(texts(root, 'td')).toEqual(['1', '2']);
    expect(root.querySelector('input')?.checked).toBe(true);
    expect(texts(root, 'del')).toEqual(['old']);
  });

  it.each([
    '[x](javascript:alert(1))',
    '[x](JaVa&#115;cript:alert(1))',
    '[x](data:text/html,a)',
    '[x](//other.example)',
    '[x][ref]\n\n[ref]: vbscript:a',
    '![x](javascript:alert(1))',
  ])('should not link %s', async (text) => {
    const root = await rendered(text);
    expect(root.querySelector('a')).toBeNull();
    expect(root.textContent).toMatch(/^x \(not linked: use an https:/);
  });

  it('should link web, mail and app URLs, and load no image', async () => {
    const root = await rendered(
      '[a](https://a.example) [b](mailto:b@a.example) [c](/d/c) ![d](https://a.example/d.png)',
    );
    expect([...root.querySelectorAll('a')].map((a) => a.getAttribute('href'))).toEqual([
      'https://a.example',
      'mailto:b@a.example',
      '/d/c',
      'https://a.example/d.png',
    ]);
    expect(root.querySelector('img')).toBeNull();
  });

  it('should show HTML as text', async () => {
    const root = await rendered('<img src=x onerror=alert(1)> **bold**\n\n<script>alert(1)</script>');
    expect(root.querySelector('img, script')).toBeNull();
    expect(root.textContent).toContain('<script>alert(1)</script>');
    expect(texts(root, 'strong')).toEqual(['bold']);
  });

  it('should show the source of a text that is nested too deeply to render', async () => {
    const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
    const text = `${'>'.repeat(9000)} deep`;
    expect((await rendered(text)).textContent).toBe(text);
    logged.mockRestore();
  });
});
