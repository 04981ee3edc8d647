/** The object store backed by a local directory. */
@NullMarked
package dev.weir.storage.folder;

import org.jspecify.annotations.NullMarked;
