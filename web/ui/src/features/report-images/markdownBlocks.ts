import type { List, Nodes } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { GFM_OPTIONS } from '../../ui/markdownOptions.ts';

/** A line of Markdown before wrapping. Report images have no inline styles. */
export interface TextLine {
  text: string;
  /** The nesting level of lists and code blocks; 0 for a paragraph. */
  depth: number;
  /** The heading level, from 1. */
  heading?: number;
}

const parser = unified().use(remarkParse).use(remarkGfm, GFM_OPTIONS);

function inlineText(node: Nodes): string {
  if (node.type === 'break') return '\n';
  if (node.type === 'footnoteReference') return `[${node.identifier}]`;
  if ('alt' in node) return node.alt ?? '';
  if ('value' in node) return node.value.replace(/\r\n?|\n/g, ' ');
  const text = 'children' in node ? node.children.map(inlineText).join('') : '';
  // Keep the `~~` markers, because report images cannot strike text through and it would look as if it still
  // applied.
  return node.type === 'delete' ? `~~${text}~~` : text;
}

const prefixed = (prefix: string, [first, ...rest]: TextLine[], depth: number): TextLine[] => [
  { depth, ...first, text: `${prefix} ${first?.text ?? ''}` },
  ...rest,
];

const listLines = ({ ordered, start, children }: List, depth: number) =>
  children.flatMap((item, i) => {
    const marker = ordered ? `${(start ?? 1) + i}.` : '•';
    const checkbox = item.checked == null ? '' : item.checked ? ' [x]' : ' [ ]';
    const lines = item.children.flatMap((child) => blockLines(child, depth));
    return prefixed(marker + checkbox, lines, depth);
  });

function blockLines(node: Nodes, depth: number): TextLine[] {
  switch (node.type) {
    case 'heading':
      return [{ text: inlineText(node), depth, heading: node.depth }];
    case 'list':
      return listLines(node, depth + 1);
    case 'code':
      return [{ text: node.value, depth: depth + 1 }];
    case 'table':
      return node.children.map((row) => ({ text: row.children.map(inlineText).join(' | '), depth }));
    case 'blockquote':
      return node.children.flatMap((child) => blockLines(child, depth));
    case 'footnoteDefinition':
      return prefixed(
        `[${node.identifier}]`,
        node.children.flatMap((child) => blockLines(child, depth)),
        depth,
      );
    case 'definition':
    case 'thematicBreak':
      return [];
    default:
      return [{ text: inlineText(node), depth }];
  }
}

/** Parses Markdown as the web page does, and returns the lines of each top-level block. */
export function markdownBlocks(source: string): TextLine[][] {
  try {
    return parser
      .parse(source)
      .children.map((node) => blockLines(node, 0))
      .filter((lines) => lines.length > 0);
  } catch {
    // Very deep nesting overflows the stack. Show the source, as the web page does.
    return [[{ text: source, depth: 0 }]];
  }
}
