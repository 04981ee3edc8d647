/** The object store interface and its implementations. */
@NullMarked
package dev.weir.storage;

import org.jspecify.annotations.NullMarked;
