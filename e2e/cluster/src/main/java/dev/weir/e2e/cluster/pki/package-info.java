/** The test cluster's CA, certificates and kubeconfig files. */
@NullMarked
package dev.weir.e2e.cluster.pki;

import org.jspecify.annotations.NullMarked;
