/** HTTP endpoints for the catalog and connections. */
@NullMarked
package dev.weir.web.server.catalog;

import org.jspecify.annotations.NullMarked;
