/** Drives Weir through its public interfaces: the CLI, REST and Flight SQL. */
@NullMarked
package dev.weir.bench.weir;

import org.jspecify.annotations.NullMarked;
