/** HTTP endpoints for notebooks. */
@NullMarked
package dev.weir.web.server.notebook;

import org.jspecify.annotations.NullMarked;
