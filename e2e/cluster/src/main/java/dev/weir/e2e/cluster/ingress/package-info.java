/** An ingress controller for test clusters. */
@NullMarked
package dev.weir.e2e.cluster.ingress;

import org.jspecify.annotations.NullMarked;
