/** The clusters for which a gateway accepts queries, and the requests that wake them. */
@NullMarked
package dev.weir.engine.gateway.cluster;

import org.jspecify.annotations.NullMarked;
