/**
 * Runs external commands and tracks background processes, so that only a cluster's own processes
 * are ever killed.
 */
@NullMarked
package dev.weir.e2e.cluster.process;

import org.jspecify.annotations.NullMarked;
