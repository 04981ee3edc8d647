import { memo, type ReactNode } from 'react';
import ReactMarkdown, { type Components, type Options } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import { GFM_OPTIONS } from './markdownOptions.ts';

/** Web and mail URLs, paths within this app, and fragments. Excludes `javascript:`, `data:` and `//host`. */
const SAFE_URL = /^(https?:\/\/|mailto:|\/(?![/\\])|#)/i;

function SafeLink({ href, id, children }: { href?: string; id?: string; children: ReactNode }) {
  if (!href) {
    return (
      <>
        {children}{' '}
        <small className="warn">(not linked: use an https:, http: or mailto: URL, or a path in Weir)</small>
      </>
    );
  }
  return (
    <a href={href} id={id} rel="noreferrer noopener">
      {children}
    </a>
  );
}

const OPTIONS: Options = {
  remarkPlugins: [[remarkGfm, GFM_OPTIONS]],
  remarkRehypeOptions: { footnoteLabelTagName: 'p' },
  urlTransform: (url) => (SAFE_URL.test(url) ? url : undefined),
  components: {
    // Demote Markdown headings, because the page title must be the only h1.
    h1: 'h2',
    h2: 'h3',
    h4: 'h3',
    h5: 'h3',
    h6: 'h3',
    a: SafeLink as Components['a'],
    // Render an image as a link, so that the author of the Markdown cannot make a reader's browser request an
    // arbitrary URL.
    img: ({ src, alt }) => <SafeLink href={src as string | undefined}>{alt || (src as string)}</SafeLink>,
    code: ({ children }) => <code className="mono">{children}</code>,
    pre: ({ children }) => <pre className="code">{children}</pre>,
    input: ({ checked }) => (
      <input type="checkbox" checked={checked} disabled aria-label={checked ? 'Done' : 'Not done'} />
    ),
  },
};

/** The parser behind `Markdown`. Memoized because react-markdown parses its input on every render. */
export const MarkdownContent = memo(function MarkdownContent({ text }: { text: string }) {
  return <ReactMarkdown {...OPTIONS}>{text}</ReactMarkdown>;
});
