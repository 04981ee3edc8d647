/** HTTP endpoints for the versions, ownership and trash of content. */
@NullMarked
package dev.weir.web.server.content;

import org.jspecify.annotations.NullMarked;
