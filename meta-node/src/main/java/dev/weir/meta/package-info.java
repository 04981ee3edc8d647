/** The meta node, which stores access control and the current snapshot of every table. */
@NullMarked
package dev.weir.meta;

import org.jspecify.annotations.NullMarked;
