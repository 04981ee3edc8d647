/** Validates the object store configuration and opens the configured store. */
@NullMarked
package dev.weir.storage.config;

import org.jspecify.annotations.NullMarked;
