/** Autoscaling of compute clusters and workers. */
@NullMarked
package dev.weir.operator.scaling;

import org.jspecify.annotations.NullMarked;
