/**
 * A local Kubernetes cluster for tests and development, with a control plane, nodes that run real
 * pods, and DNS. Requires neither Docker nor any installation.
 */
@NullMarked
package dev.weir.e2e.cluster;

import org.jspecify.annotations.NullMarked;
