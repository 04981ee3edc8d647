/** The ordered rewrites and the parsing of a statement, with the map of its positions. */
@NullMarked
package dev.weir.engine.gateway.rewrite;

import org.jspecify.annotations.NullMarked;
