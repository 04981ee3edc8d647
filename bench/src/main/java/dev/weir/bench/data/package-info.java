/** Benchmark data sets and tools, downloaded once and cached outside the repository. */
@NullMarked
package dev.weir.bench.data;

import org.jspecify.annotations.NullMarked;
