/** HTTP endpoints for console tabs and saved queries. */
@NullMarked
package dev.weir.web.server.console;

import org.jspecify.annotations.NullMarked;
