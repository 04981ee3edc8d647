/**
 * Client-side support for the meta service: error mapping, deadlines, authentication and cached
 * lookups.
 */
@NullMarked
package dev.weir.contracts.meta;

import org.jspecify.annotations.NullMarked;
