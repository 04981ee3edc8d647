/** The local cache for data files of a remote object store. */
@NullMarked
package dev.weir.engine.cache.file;

import org.jspecify.annotations.NullMarked;
