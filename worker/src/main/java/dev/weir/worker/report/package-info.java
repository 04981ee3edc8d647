/** Report jobs: alert conditions and delivery by email, by webhook or to a bucket. */
@NullMarked
package dev.weir.worker.report;

import org.jspecify.annotations.NullMarked;
