/** The Model Context Protocol server: its tools, and the protocol revisions that carry them. */
@NullMarked
package dev.weir.web.mcp;

import org.jspecify.annotations.NullMarked;
