/**
 * The remark-gfm options for web pages and report images. A single `~` does not start a strikethrough,
 * because it usually means "about".
 */
export const GFM_OPTIONS = { singleTilde: false };
