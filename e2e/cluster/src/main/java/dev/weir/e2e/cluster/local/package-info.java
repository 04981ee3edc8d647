/** A test cluster built from processes, namespaces and files on the local host. */
@NullMarked
package dev.weir.e2e.cluster.local;

import org.jspecify.annotations.NullMarked;
