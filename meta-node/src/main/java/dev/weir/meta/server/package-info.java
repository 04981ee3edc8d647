/** The Quarkus HTTP endpoints of a meta node. */
@NullMarked
package dev.weir.meta.server;

import org.jspecify.annotations.NullMarked;
