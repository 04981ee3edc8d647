/** One class for each figure. */
@NullMarked
package dev.weir.bench.measurement;

import org.jspecify.annotations.NullMarked;
