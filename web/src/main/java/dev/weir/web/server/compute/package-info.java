/** HTTP endpoints for compute clusters. */
@NullMarked
package dev.weir.web.server.compute;

import org.jspecify.annotations.NullMarked;
