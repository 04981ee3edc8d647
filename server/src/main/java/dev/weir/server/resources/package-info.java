/** Stored resources and the loop that makes them true. */
@NullMarked
package dev.weir.server.resources;

import org.jspecify.annotations.NullMarked;
