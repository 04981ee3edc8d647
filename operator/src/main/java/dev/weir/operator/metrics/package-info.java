/** The operator's Prometheus metrics. */
@NullMarked
package dev.weir.operator.metrics;

import org.jspecify.annotations.NullMarked;
