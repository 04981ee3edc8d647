/** Iceberg's FileIO on top of an object store, with location checks and table relocation. */
@NullMarked
package dev.weir.storage.iceberg;

import org.jspecify.annotations.NullMarked;
