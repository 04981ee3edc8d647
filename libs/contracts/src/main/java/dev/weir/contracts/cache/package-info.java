/** The cache of query results, thumbnails, exports and report images. */
@NullMarked
package dev.weir.contracts.cache;

import org.jspecify.annotations.NullMarked;
