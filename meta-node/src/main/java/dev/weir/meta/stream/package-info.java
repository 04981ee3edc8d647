/**
 * Serves MetaStreamService: table logs, named leases and small records. The member that receives a
 * request evaluates it and proposes plain conditional writes, so members of every release apply the
 * same changes.
 */
@NullMarked
package dev.weir.meta.stream;

import org.jspecify.annotations.NullMarked;
