/** Benchmarks of dashboard views: all charts of a dashboard, with a new filter value each time. */
@NullMarked
package dev.weir.bench.view;

import org.jspecify.annotations.NullMarked;
