/** Builds or downloads the executables of a test cluster and caches them by input hash. */
@NullMarked
package dev.weir.e2e.cluster.build;

import org.jspecify.annotations.NullMarked;
