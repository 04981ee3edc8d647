/** The result cache and its keys. */
@NullMarked
package dev.weir.engine.gateway.cache;

import org.jspecify.annotations.NullMarked;
