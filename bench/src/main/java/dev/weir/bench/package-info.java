/**
 * Benchmarks that report Weir's performance relative to another engine measured in the same run.
 */
@NullMarked
package dev.weir.bench;

import org.jspecify.annotations.NullMarked;
