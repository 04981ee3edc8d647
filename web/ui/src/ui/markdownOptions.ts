/** The remark-gfm options of both pages and report images. A single `~` usually means "about". */
export const GFM_OPTIONS = { singleTilde: false };
