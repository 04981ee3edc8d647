/** Cache warming: prefetching tables to a node before they are queried. */
@NullMarked
package dev.weir.engine.cache.warm;

import org.jspecify.annotations.NullMarked;
