/** Checks the configuration of an object store and opens the store that it names. */
@NullMarked
package dev.weir.storage.config;

import org.jspecify.annotations.NullMarked;
