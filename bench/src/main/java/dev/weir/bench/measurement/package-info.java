/** The benchmarks, one class each. */
@NullMarked
package dev.weir.bench.measurement;

import org.jspecify.annotations.NullMarked;
