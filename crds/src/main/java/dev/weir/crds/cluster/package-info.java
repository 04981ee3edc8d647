/** The ComputeCluster custom resource. */
@NullMarked
package dev.weir.crds.cluster;

import org.jspecify.annotations.NullMarked;
