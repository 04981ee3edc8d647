/** The Kubernetes operator that reconciles Weir's custom resources. */
@NullMarked
package dev.weir.operator;

import org.jspecify.annotations.NullMarked;
